package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests library modules, using an operator that TLC can evaluate only through a Java override. */
class LibraryTest {
  @TempDir
  private Path directory;

  private Path library;
  private TlcRun run;

  @BeforeEach
  void writeLibraryAndSpec() throws IOException {
    library = Files.createDirectory(directory.resolve("library"));
    Files.writeString(library.resolve("Doubling.tla"), """
        ---- MODULE Doubling ----
        EXTENDS Naturals
        Twice(n) == CHOOSE m : m = n + n
        ====
        """);
    Path source = Files.writeString(directory.resolve("Doubling.java"), """
        import tlc2.value.impl.IntValue;

        public class Doubling {
          public static IntValue Twice(IntValue n) {
            return IntValue.gen(2 * n.val);
          }
        }
        """);
    ToolProvider.getSystemJavaCompiler().run(null, null, null,
        "-cp", System.getProperty("java.class.path"), "-d", library.toString(), source.toString());
    Path spec = Files.createDirectory(directory.resolve("spec"));
    Files.writeString(spec.resolve("Grows.tla"), """
        ---- MODULE Grows ----
        EXTENDS Doubling
        VARIABLE x
        Init == x = 1
        Next == x < 100 /\\ x' = Twice(x)
        ====
        """);
    run = TlcRun.of(spec, "Grows", Specs.DIRECTORY.resolve("InitNext.cfg"));
  }

  private static void grows(TlcRun run) {
    CheckResult result = Tlc.check(run);
    assertThat(result.outcome()).as(result.rawOutput()).isEqualTo(new Outcome.Passed());
    assertThat(result.stats().distinct()).isEqualTo(8);
  }

  @Test
  void a_library_of_tla_modules_is_loaded_from_a_directory() {
    grows(run.withLibrary(library));
  }

  @Test
  @Tag("slow")
  void a_library_of_tla_modules_is_loaded_from_a_jar() throws IOException {
    Path jar = directory.resolve("library.jar");
    try (OutputStream file = Files.newOutputStream(jar); JarOutputStream entries = new JarOutputStream(file)) {
      for (String name : new String[] {"Doubling.tla", "Doubling.class"}) {
        entries.putNextEntry(new JarEntry(name));
        Files.copy(library.resolve(name), entries);
      }
    }
    grows(run.withLibrary(jar));
  }

  @Test
  @Tag("slow")
  void an_override_that_cannot_be_patched_is_an_error_and_is_not_ignored() throws IOException {
    Files.delete(library.resolve("Doubling.class"));
    Files.writeString(Files.createDirectories(library.resolve("tlc2/module")).resolve("Doubling.class"), "damaged");
    assertThat(Specs.error(Tlc.check(run.withLibrary(library))).message()).contains("cannot load tlc2.module.Doubling");
  }

  @Test
  @Tag("slow")
  void a_missing_module_or_library_is_reported_with_a_remedy() {
    assertThat(Specs.error(Tlc.check(run)).message()).contains("Put Doubling.tla beside the spec")
        .contains("TlcRun.withLibrary");
    assertThat(Specs.error(Tlc.check(run.withLibrary(directory.resolve("none.jar")))).message())
        .contains("library not found").contains("none.jar");
  }
}
