package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which lines of a fake Maven {@code .ci/run} prints. */
@Tag("slow")
class CiOutputTest {
  private static final String PROGRESS = "[INFO] Compiling 3 source files";

  @TempDir
  private Path home;
  private Path javaHome = Path.of(System.getProperty("java.home"));

  @Test
  void a_passing_step_prints_results_and_logs_progress() throws Exception {
    List<String> results = List.of("FdbTest not run: no cluster", "[INFO] Tests run: 9, Failures: 0",
        "[WARNING] Tests run: 3, Skipped: 1", "[INFO]      [echo] Tiers not run: -Pslow", "[INFO] BUILD SUCCESS");
    assertThat(run(0, PROGRESS, String.join("\n", results))).containsSequence(results).doesNotContain(PROGRESS);
    assertThat(home.resolve("target/ci/maven-seeded-slow.log")).content().contains(PROGRESS);
  }

  @Test
  void only_the_known_automodule_notice_is_dropped() throws Exception {
    String known = "[WARNING] * Required filename-based automodules detected: [fdb-java-7.3.79.jar]. Please";
    String other = known.replace(".jar", ".jar, other-1.jar");
    assertThat(run(0, known, other)).contains(other).doesNotContain(known);
  }

  @Test
  void a_failing_step_keeps_its_exit_code_and_prints_everything_from_the_first_error() throws Exception {
    assertThat(run(3, "[ERROR] Broken", PROGRESS))
        .containsSequence("[ERROR] Broken", PROGRESS, "Maven's whole output is in target/ci/maven-seeded-slow.log");
  }

  @Test
  void an_old_jdk_fails_before_any_step() throws Exception {
    javaHome = home;
    Files.createDirectory(home.resolve("bin"));
    program("bin/javac", "echo 'openjdk full version \"24.0.2+12\"' >&2");
    assertThat(run(1)).singleElement().asString().contains("JDK 25 or later", "24.0.2+12", "JAVA_HOME");
  }

  private List<String> run(int exit, String... output) throws IOException, InterruptedException {
    Path script = Files.copy(Path.of("../.ci/run"), Files.createDirectory(home.resolve(".ci")).resolve("run"));
    Files.write(home.resolve("output"), List.of(output));
    program("mvn", "cat output; exit " + exit);
    ProcessBuilder builder = TestProcesses.builder("bash", script.toString(), "seeded-slow");
    builder.environment().compute("PATH", (name, path) -> home + ":" + path);
    builder.environment().put("JAVA_HOME", javaHome.toString());
    Process process = builder.redirectErrorStream(true).start();
    List<String> lines = process.inputReader().lines().toList();
    assertThat(process.waitFor()).as("exit code after %s", lines).isEqualTo(exit);
    return lines;
  }

  private void program(String name, String text) throws IOException {
    assertThat(Files.writeString(home.resolve(name), "#!/bin/sh\n" + text).toFile().setExecutable(true)).isTrue();
  }
}
