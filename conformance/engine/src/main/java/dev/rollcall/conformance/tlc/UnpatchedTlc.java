package dev.rollcall.conformance.tlc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Runs an unmodified {@code tlc2.TLC} in a separate process, to cross-check the engine's patches and search. */
public final class UnpatchedTlc {
  private static final Pattern COUNTS =
      Pattern.compile("(?m)^(\\d+ states generated, \\d+ distinct states found), \\d+ states left");
  private static final Pattern DEPTH = Pattern.compile("depth of the complete state graph search is (\\d+)");
  private static final Pattern ERROR = Pattern.compile("(?m)^(Error: .*)");
  private static final String PASSED = "no violation, ";
  /** TLC's exit statuses for a false assumption, a deadlock, and violations of safety and liveness. */
  private static final List<Integer> VIOLATED = List.of(10, 11, 12, 13);

  private UnpatchedTlc() {}

  /**
   * Describes how unpatched TLC disagrees with the engine's result, or returns empty if it agrees. Counts are compared
   * only after a complete search, and the depth only with one worker: otherwise they vary between runs.
   *
   * @param run must have no overlay and no libraries
   */
  public static Optional<String> difference(TlcRun run, CheckResult patched) throws IOException {
    RunStats stats = patched.stats();
    if (!patched.passed() && !(patched.outcome() instanceof Outcome.Violated)) {
      return Optional.of("the engine has no verdict to compare with that of an unpatched TLC");
    }
    String expected = !patched.passed() ? "a violation"
        : PASSED + stats.generated() + " states generated, " + stats.distinct() + " distinct states found"
            + (run.workers() == 1 ? ", depth " + stats.depth() : "");
    Path scratch = Files.createTempDirectory("rollcall-unpatched");
    try {
      // Set a time limit, because unpatched TLC might run forever even though patched TLC finished.
      String found = check(run, scratch, 300 + 20 * (long) stats.seconds());
      return found.equals(expected) || (!patched.passed() && found.startsWith(expected)) ? Optional.empty()
          : Optional
              .of("an unpatched TLC disagrees with the engine\n  engine:   " + expected + "\n  tlc2.TLC: " + found);
    } finally {
      Tlc.delete(scratch);
    }
  }

  /** Runs TLC and summarizes its result. Its console output stays in the file {@code output} of {@code scratch}. */
  static String check(TlcRun run, Path scratch, long seconds) throws IOException {
    Path log = scratch.resolve("output");
    Process process = new ProcessBuilder(prepare(run, scratch)).directory(scratch.toFile()).redirectErrorStream(true)
        .redirectOutput(log.toFile()).start();
    try {
      if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
        return "no result within " + seconds + " s";
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while TLC was running", e);
    } finally {
      process.destroyForcibly();
    }
    String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    // Check the output too, because TLC exits with status 0 after some errors.
    if (process.exitValue() == 0 && output.contains("No error has been found") && !ERROR.matcher(output).find()) {
      return PASSED + first(COUNTS, output) + (run.workers() == 1 ? ", depth " + first(DEPTH, output) : "");
    }
    // The status of a failed Assert depends on where it is evaluated.
    boolean isViolated = VIOLATED.contains(process.exitValue()) || FailedAssert.isIn(output);
    return (isViolated ? "a violation" : "exit status " + process.exitValue()) + ". " + first(ERROR, output);
  }

  /** Copies the model, because TLC writes files beside it, and returns the command that checks it. */
  private static List<String> prepare(TlcRun run, Path scratch) throws IOException {
    try (DirectoryStream<Path> modules = Files.newDirectoryStream(run.specDir(), "*.tla")) {
      for (Path module : modules) {
        Files.copy(module, scratch.resolve(String.valueOf(module.getFileName())));
      }
    }
    String config = ConfigFile.text(run.configFile());
    Files.writeString(scratch.resolve("Model.cfg"), ConfigFile.withoutAlias(config));
    // Opts out of TLC's usage statistics.
    Files.writeString(Files.createDirectory(scratch.resolve(".tlaplus")).resolve("esc.txt"), "NO_STATISTICS\n");
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:+UseSerialGC", "-Xss64m", "-Duser.language=en", "-Dfile.encoding=UTF-8", "-Duser.home=" + scratch,
        "-Djava.io.tmpdir=" + Files.createDirectory(scratch.resolve("tmp")), "-cp", Tlc.jar().toString(), "tlc2.TLC",
        "-workers", String.valueOf(run.workers()), "-fp", String.valueOf(run.fingerprint()), "-config", "Model.cfg"));
    if (!run.checkDeadlock() && !ConfigFile.of(config).keywords().contains("CHECK_DEADLOCK")) {
      command.add("-deadlock"); // This option disables the deadlock check.
    }
    command.add(run.rootModule());
    return command;
  }

  /** Returns the pattern's first match in TLC's output or, if there is none, the whole output for diagnosis. */
  private static String first(Pattern pattern, String output) {
    return pattern.matcher(output).results().map(match -> match.group(1)).findFirst().orElse(output.strip());
  }
}
