package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Tlc.BadJarException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code -Dtla2tools.jar}. Each case needs its own process, because the property is read only once. */
@Tag("slow")
class OtherJarTest {
  @TempDir
  private Path directory;

  /** Checks a small model and prints the outcome. */
  static final class Check {
    public static void main(String[] args) {
      try {
        CheckResult result = Tlc.check(Specs.lock("InvariantViolated"));
        System.out.print(Specs.violated(result).property() + ", " + result.stats().distinct() + " states");
      } catch (BadJarException e) {
        System.out.print(e.getMessage());
      }
    }
  }

  private static String check(Path jar) throws IOException {
    Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-Dtla2tools.jar=" + jar, "-cp", System.getProperty("java.class.path"),
        Check.class.getName())
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  /**
   * Writes a copy of the bundled TLC jar with classes or methods renamed. Each new name must have the length of the old
   * one, because it replaces those bytes of the class files.
   */
  private Path renamed(Map<String, String> names) throws Exception {
    Path bundled = Path.of(
        Class.forName("tlc2.TLCGlobals").getProtectionDomain().getCodeSource().getLocation().toURI());
    Path renamed = directory.resolve("tla2tools.jar");
    try (JarFile from = new JarFile(bundled.toFile());
        OutputStream file = Files.newOutputStream(renamed);
        JarOutputStream to = new JarOutputStream(file)) {
      for (JarEntry entry : Collections.list(from.entries())) {
        String name = entry.getName();
        String content = new String(from.getInputStream(entry).readAllBytes(), StandardCharsets.ISO_8859_1);
        if (name.endsWith(".class")) {
          for (Map.Entry<String, String> change : names.entrySet()) {
            name = name.replace(change.getKey(), change.getValue());
            content = content.replace(change.getKey(), change.getValue());
          }
        }
        to.putNextEntry(new JarEntry(name));
        to.write(content.getBytes(StandardCharsets.ISO_8859_1));
      }
    }
    return renamed;
  }

  @Test
  void a_tlc_jar_with_relocated_internal_classes_is_accepted() throws Exception {
    Path jar = renamed(
        Map.of("tlc2/util/statistics/", "com/example/counters/", "tlc2/output/MPRecorder", "tlc2/messages/Listener"));
    assertThat(check(jar)).isEqualTo("NobodyTwice, 6 states");
  }

  @Test
  void a_tlc_jar_that_lacks_a_required_method_is_rejected_with_the_method_name() throws Exception {
    Path jar = renamed(Map.of("getImpliedInitNames", "allImpliedInitNames"));
    assertThat(check(jar)).startsWith("-Dtla2tools.jar=" + jar + " lacks required TLC code: ")
        .contains("tlc2.tool.ITool.getImpliedInitNames()").contains("tested with release 1.7.4");
  }

  @Test
  void a_tlc_jar_that_cannot_be_patched_is_rejected_with_the_patch_names() throws Exception {
    Path jar = renamed(
        Map.of("$TableauLiveChecker", "$TableauOnlyChecker", "isLocallyConsistent", "isLocallyCompatible", "toDNF",
            "asDNF"));
    assertThat(check(jar)).contains("patch tlc2.tool.liveness.LiveCheck$TableauLiveChecker.recordNode",
        "patch tlc2.tool.liveness.TBPar.isLocallyConsistent", "patch tlc2.tool.liveness.LNConj.toDNF");
  }

  @Test
  void a_tlc_jar_without_the_sites_of_the_string_patches_is_accepted() throws Exception {
    // A name in a class file begins with its length, which keeps longer names from matching.
    Path jar = renamed(Map.of("\0\6Extend", "\0\6Append", "readString", "nextString"));
    assertThat(check(jar)).isEqualTo("NobodyTwice, 6 states");
  }

  @Test
  void a_missing_tlc_jar_is_reported() throws Exception {
    assertThat(check(directory.resolve("none.jar"))).contains("none.jar cannot be read");
  }
}
