package dev.rollcall.tools.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.platform.console.ConsoleLauncher;

/**
 * A compiled Java sample, which runs in a process of its own and without FoundationDB.
 *
 * @param home the working directory
 * @param classes the directory with the sample's classes
 */
record Sample(Path home, Path classes, ClassPath dependencies) {
  static Sample compile(Path home, List<Path> sources, ClassPath dependencies, Path temp) throws IOException {
    Path classes = Files.createTempDirectory(temp, "classes");
    Javac.compile(sources, dependencies, classes);
    return new Sample(home, classes, dependencies);
  }

  /** Runs a main class, and returns its output. Like the other methods, it fails unless the exit code is 0. */
  String run(String mainClass, String... arguments) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("--class-path", dependencies.with(classes).asOption(), mainClass));
    all.addAll(List.of(arguments));
    return java(all);
  }

  String runModule(String moduleAndClass) throws IOException, InterruptedException {
    return java(List.of("--module-path", dependencies.with(classes).asOption(), "--module", moduleAndClass));
  }

  /** Runs the sample's JUnit tests, of which there must be some. */
  void runTests(String... options) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("execute", "--scan-class-path=" + classes, "--fail-if-no-tests",
        "--include-engine=junit-jupiter", "--disable-banner", "--disable-ansi-colors"));
    all.addAll(List.of(options));
    System.out.println(run(ConsoleLauncher.class.getName(), all.toArray(String[]::new)));
  }

  private String java(List<String> arguments) throws IOException, InterruptedException {
    Path log = Files.createTempFile(classes.getParent(), "output", ".txt");
    ProcessBuilder builder = TestProcesses.builder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    builder.command().addAll(arguments);
    builder.environment().remove("FDB_CLUSTER_FILE");
    Process process = builder.directory(home.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      int exit = process.waitFor();
      String output = Files.readString(log);
      assertThat(exit).as("the exit code of a sample in %s, which printed:%n%s", home, output).isZero();
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
