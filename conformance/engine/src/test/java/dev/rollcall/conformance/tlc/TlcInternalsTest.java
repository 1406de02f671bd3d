package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Keeps the engine compatible with the official TLC jars, which the build does not have. A listing names the TLC code
 * that the engine uses. It is rewritten only if {@code -Dtlc.official} names jars, and each has all of that code.
 */
class TlcInternalsTest {
  private static final Path LISTING = Specs.DIRECTORY.resolve("internals.txt");
  private static final List<String> USED = linkWith(TlcInternalsTest.class.getClassLoader()).used();

  @Test
  void the_engine_uses_only_tlc_code_that_was_found_in_the_official_jars() throws IOException {
    String official = System.getProperty("tlc.official");
    if (official != null) {
      rewriteListing(List.of(official.split(File.pathSeparator, -1)));
    }
    List<String> listed = Files.readAllLines(LISTING);
    assertThat(USED.stream().filter(item -> !listed.contains(item)))
        .as("TLC code that the official jars may lack. Avoid it, or run this test with -Dtlc.official=JAR%sJAR,"
            + " the absolute paths of releases 1.7.4 and 1.8.0", File.pathSeparator)
        .isEmpty();
  }

  @Test
  void methods_fields_and_inherited_members_count_as_used() {
    assertThat(USED).contains("tlc2.util.FP64.Init(I)V", "tlc2.TLCGlobals.chkptDuration:J",
        "tlc2.tool.ModelChecker.errState:Ltlc2/tool/TLCState;");
  }

  @Test
  void the_engine_uses_no_class_that_sends_usage_statistics() {
    assertThat(USED).contains("tlc2.TLCGlobals")
        .doesNotContain("tlc2.TLC", "tlc2.REPL", "util.ExecutionStatisticsCollector");
  }

  private void rewriteListing(List<String> jars) throws IOException {
    assertThat(jars).as("the jars of releases 1.7.4 and 1.8.0").hasSizeGreaterThan(1).doesNotHaveDuplicates();
    for (String jar : jars) {
      try (URLClassLoader tlc =
          new URLClassLoader(new URL[] {Path.of(jar).toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
        assertThat(linkWith(tlc).missing()).as("missing from %s", jar).isEmpty();
      }
    }
    Files.writeString(LISTING, String.join("\n", USED) + "\n");
  }

  private static LinkCheck linkWith(ClassLoader tlc) {
    return LinkCheck.of(IsolatedLoader.ENTRY_POINTS, name -> IsolatedLoader.classFile(name, tlc));
  }
}
