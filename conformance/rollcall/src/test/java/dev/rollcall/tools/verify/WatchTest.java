package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.TestProcesses;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code scripts/verify --watch} in a fake project. The watched source file holds shell commands that produce the
 * output of each verification run.
 */
@Tag("slow")
class WatchTest {
  private static final Path SCRIPT = Path.of("../../scripts/verify");
  private static final String TIME = "\\d\\d:\\d\\d:\\d\\d ";

  @TempDir
  private Path home;

  private void save(String... source) throws IOException {
    Path saved = Files.writeString(home.resolve("saved"), String.join("\n", source));
    // Use an old modification time, as when a file is restored from a backup.
    Files.setLastModifiedTime(saved, FileTime.from(Instant.parse("2001-01-01T00:00:00Z")));
    Files.move(saved, home.resolve("tla/Source.tla"), StandardCopyOption.ATOMIC_MOVE);
  }

  private Process watch() throws IOException {
    for (String directory : new String[] {"scripts", "tla", "conformance/traces", "src/main",
        "conformance/engine/src/main", "conformance/operator/src/main", "conformance/rollcall/src/main",
        "conformance/lab/src/main"}) {
      Files.createDirectories(home.resolve(directory));
    }
    Path script = Files.copy(SCRIPT, home.resolve("scripts/verify"));
    Path rollcall = Files.writeString(home.resolve("scripts/rollcall"),
        "#!/usr/bin/env bash\necho \"$*\" >>\"${0%/*}/../asked\"\nexec bash \"${0%/*}/../tla/Source.tla\"\n");
    assertThat(rollcall.toFile().setExecutable(true)).isTrue();
    ProcessBuilder builder =
        TestProcesses.builder("bash", script.toString(), "--watch", "--quick", "--seed", "7", "Small");
    builder.environment().put("TMPDIR", Files.createDirectory(home.resolve("tmp")).toString());
    builder.environment().compute("PATH", (name, path) -> home.resolve("bin") + ":" + path);
    return builder.redirectErrorStream(true).start();
  }

  private void awaitLines(String name, int count) {
    Path file = home.resolve(name);
    await(name + " has " + count + " lines").pollInterval(Duration.ofMillis(20))
        .until(() -> Files.exists(file) && Files.readAllLines(file).size() >= count);
  }

  private void stop(Process process) throws InterruptedException {
    process.toHandle().destroy(); // Process.destroy would also close the output, and lose an error message.
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).as("exit code after %s", process.inputReader().lines().toList()).isZero();
    assertThat(home.resolve("tmp")).isEmptyDirectory();
  }

  @Test
  void watch_mode_prints_a_one_line_result_and_any_failures_each_time_a_source_file_is_saved()
      throws IOException, InterruptedException {
    Files.createDirectories(home.resolve("tla"));
    Path other = Files.writeString(home.resolve("tla/Other.tla"), "");
    save("echo 'Model checking'", "echo '--   warning: Opens: it can no longer be followed'",
        "echo 'VERIFIED (quick, only Small) in 3.2 s: within these bounds.'",
        "echo 'Left out: gate.'");
    Process process = watch();
    try (BufferedReader lines = process.inputReader()) {
      assertThat(lines.readLine()).endsWith("press Ctrl-C to stop.");
      assertThat(lines.readLine()).matches(TIME + "VERIFIED \\(quick, only Small\\) in 3\\.2 s");
      assertThat(lines.readLine()).isEqualTo("--   warning: Opens: it can no longer be followed");
      assertThat(lines.readLine()).isEqualTo("Left out: gate.");
      save("echo 'FAIL model Small: Safe is violated'", "echo '  0 Init'", "echo 'NOT VERIFIED (quick) in 1.0 s:'",
          "echo '  - model Small'", "exit 1");
      assertThat(lines.readLine()).matches(TIME + "NOT VERIFIED \\(quick\\) in 1\\.0 s");
      assertThat(lines.readLine()).isEqualTo("FAIL model Small: Safe is violated");
      assertThat(lines.readLine()).isEqualTo("  0 Init");
      save("echo 'A.java:1: error' >&2", "exit 2");
      assertThat(lines.readLine()).matches(TIME + "CANNOT BE VERIFIED");
      assertThat(lines.readLine()).isEqualTo("A.java:1: error");
      save("echo 'no memory' >&2", "exit 137");
      assertThat(lines.readLine()).matches(TIME + "CANNOT BE VERIFIED");
      assertThat(lines.readLine()).isEqualTo("no memory");
      save("exec sleep 1000");
      awaitLines("asked", 5);
      save("echo 'VERIFIED (quick) in 0.1 s: the endless round was ended.'");
      assertThat(lines.readLine()).matches(TIME + "VERIFIED \\(quick\\) in 0\\.1 s");
      Files.delete(other);
      assertThat(lines.readLine()).matches(TIME + "VERIFIED \\(quick\\) in 0\\.1 s");
      stop(process);
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    assertThat(Files.readAllLines(home.resolve("asked"))).hasSize(7)
        .containsOnly("verify --quick --fail-fast --seed 7 Small");
  }

  @Test
  void watch_mode_refuses_a_find_that_cannot_detect_changes() throws IOException, InterruptedException {
    Path find = Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("find"),
        "#!/bin/sh\ncase $* in *-cnewer*) exit 1 ;; esac\n");
    assertThat(find.toFile().setExecutable(true)).isTrue();
    Process process = watch();
    try (BufferedReader lines = process.inputReader()) {
      assertThat(lines.readLine()).contains("needs a find with -cnewer", "findutils");
      assertThat(process.waitFor()).isEqualTo(2);
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void stopping_watch_mode_twice_still_ends_a_round_that_misses_signals() throws IOException, InterruptedException {
    Files.createDirectories(home.resolve("tla"));
    save("cd \"${0%/*}/..\"", "trap 'echo >>signals' TERM", "echo >ready",
        "while [ -e ready ]; do sleep 0.1; done", "exec sleep 1000");
    Process process = watch();
    try {
      awaitLines("ready", 1);
      List<ProcessHandle> children = process.children().toList();
      process.toHandle().destroy();
      awaitLines("signals", 1);
      Files.delete(home.resolve("ready"));
      stop(process);
      assertThat(children).isNotEmpty().noneMatch(ProcessHandle::isAlive);
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  /** A signal during a substitution ends Bash 5.2 with a syntax error, but too rarely for a test to provoke it. */
  @Test
  void the_shell_that_traps_signals_leaves_command_substitutions_to_subshells() throws IOException {
    String withoutSubshells = Files.readString(SCRIPT).replaceAll("(?ms)^\\w+\\(\\) \\(.*?^\\)$", "");
    String fromFirstFunction = withoutSubshells.substring(withoutSubshells.indexOf("() {"));
    assertThat(fromFirstFunction).contains("while true").doesNotContain("$(");
  }
}
