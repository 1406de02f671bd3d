package dev.rollcall.tools.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.tools.cli.Launcher;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs commands on a pseudo-terminal, on which the user has already typed the next command. */
@Tag("slow")
class TerminalTest {
  /** Java cannot open a pseudo-terminal. This runs its arguments on one, and copies the screen to standard output. */
  private static final String ON_TERMINAL = """
      import contextlib, os, pty, signal, sys
      signal.alarm(300)
      pid, terminal = pty.fork()
      if pid == 0:
          os.execvp(sys.argv[1], sys.argv[1:])
      os.write(terminal, b'typed ahead\\n')
      with contextlib.suppress(OSError):
          while shown := os.read(terminal, 4096):
              sys.stdout.buffer.write(shown)
      """;
  /** With job control, the terminal stops a background job that reads its input or changes its settings. */
  private static final String SESSION = """
      stty rows 40 cols 120
      set -m
      "$@" %s
      echo "exit code $?"
      kill -KILL %%1 2>/dev/null
      read -r -t 1 line
      echo "the shell reads: $line"
      """;

  @TempDir
  Path temp;

  @ParameterizedTest
  @CsvSource({"check, ''", "check, & wait $!", "verify, & wait $!"})
  void a_command_draws_its_progress_without_querying_the_terminal_or_reading_its_input(String command, String job)
      throws Exception {
    TestProcesses.assumeInstalled("python3");
    ProcessBuilder builder = TestProcesses.builder("python3", "-c", ON_TERMINAL, "bash", "-c", SESSION.formatted(job),
        "bash", Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), Launcher.class.getName(), command, "--spec",
        Path.of("../examples/Lock.tla").toString(), "--out", temp.toString());
    builder.environment().put("TERM", "xterm-256color");

    String screen = builder.redirectErrorStream(true).start().inputReader().readAllAsString();

    assertThat(screen).contains("exit code 0", "the shell reads: typed ahead", "% [")
        .as("requests for the terminal's attributes, modes or cursor")
        .doesNotContainPattern("\u001b\\[[?>\\d]*(c|n|\\$p)");
  }
}
