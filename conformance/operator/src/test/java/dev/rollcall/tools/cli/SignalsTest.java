package dev.rollcall.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SignalsTest {

  /** A child process that sleeps until it is interrupted, and then exits with code 7. */
  static final class SleepingProcess {
    private SleepingProcess() {}

    public static void main(String[] arguments) {
      Signals.REAL.interruptThisThread();
      System.out.println("begun");
      try {
        Thread.sleep(Long.MAX_VALUE);
      } catch (InterruptedException e) {
        System.out.println("interrupted");
        System.exit(7);
      }
    }
  }

  @Test
  void sigterm_stops_a_command_gracefully_with_its_own_exit_code() throws IOException, InterruptedException {
    Process process = TestProcesses.builder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
        System.getProperty("java.class.path"), SleepingProcess.class.getName()).redirectErrorStream(true).start();
    try (var lines = process.inputReader()) {
      assertThat(lines.readLine()).isEqualTo("begun");
      process.toHandle().destroy();
      assertThat(lines.readLine()).isEqualTo("interrupted");
      assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).isEqualTo(7);
    } finally {
      process.destroyForcibly();
    }
  }
}
