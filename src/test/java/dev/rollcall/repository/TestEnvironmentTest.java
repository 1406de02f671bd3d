package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.store.fdb.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the caller's environment variables away from the code under test. */
class TestEnvironmentTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

  /** {@code Operator.REAL} is part of the command environment. */
  @Test
  void commands_read_variables_only_through_their_environment_and_the_engine_reads_none() throws IOException {
    assertThat(filesWith("getenv|\\$\\{env:", "conformance/(engine|operator|rollcall|lab)/src/main"))
        .as("files that do not use Rollcall.environment(command).variables()")
        .containsExactlyInAnyOrder("CommandEnvironment.java", "Operator.java");
  }

  @Test
  void tests_of_code_that_reads_variables_do_not_pass_on_those_of_the_caller() throws IOException {
    assertThat(
        filesWith("new ProcessBuilder\\(|CommandEnvironment\\.REAL", "(conformance/(operator|rollcall|lab)/)?src/test"))
        .as("files that use neither TestProcesses.builder nor CommandRun.environment")
        .containsExactly("TestProcesses.java");
  }

  @Test
  @Tag("slow")
  void a_child_process_inherits_locations_but_no_settings() throws Exception {
    Map<String, String> caller = Map.of("FDB_CLUSTER_FILE", "a.cluster", "CI", "true", "GITHUB_ACTIONS", "true",
        "ROLLCALL_HEAP", "1m", "JAVA_TOOL_OPTIONS", "-Da=b");
    try (ChildJvm test = ChildJvm.start(PrintInherited.class, caller)) {
      assertThat(test.finish()).filteredOn(caller::containsKey).containsExactly("FDB_CLUSTER_FILE");
    }
  }

  static final class PrintInherited {
    private PrintInherited() {}

    public static void main(String[] args) {
      TestProcesses.builder("any").environment().keySet().forEach(System.out::println);
    }
  }

  /** Returns the names of the Java files that contain the code. Both arguments are regular expressions. */
  private static List<String> filesWith(String code, String directories) throws IOException {
    Pattern wanted = Pattern.compile(code);
    List<String> names = new ArrayList<>();
    for (Path file : LinksTest.sources(ROOT)) {
      String path = ROOT.relativize(file).toString().replace('\\', '/');
      if (path.matches(directories + "/java/.*\\.java") && wanted.matcher(Files.readString(file)).find()) {
        names.add(file.getFileName().toString());
      }
    }
    return names;
  }
}
