package dev.rollcall.comparison.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessesTest {
  private final Processes processes = new Processes();

  @Test
  void closing_the_process_manager_kills_a_paused_child_and_prevents_new_processes_from_starting(
      @TempDir Path directory) throws Exception {
    Process child;
    try (processes) {
      child = processes.startLogged(List.of("sleep", "600"), directory.resolve("log"));
      processes.run("sh", "-c", "kill -STOP " + child.pid());
      assertThat(child.isAlive()).isTrue();
    }
    assertThat(child.isAlive()).isFalse();
    assertThatIOException().isThrownBy(() -> processes.run("true")).withMessage("the run has been stopped");
  }

  @Test
  void the_exception_for_a_failed_command_has_its_exit_code_and_output() {
    assertThatIOException().isThrownBy(() -> processes.run("sh", "-c", "echo broken >&2; exit 3"))
        .withMessageEndingWith("exited with 3: broken");
  }
}
