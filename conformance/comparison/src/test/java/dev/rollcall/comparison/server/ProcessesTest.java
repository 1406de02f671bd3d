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
  void when_closed_then_a_paused_child_is_gone_and_no_other_starts(@TempDir Path directory) throws Exception {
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
  void when_a_command_fails_then_the_exception_has_its_code_and_output() {
    assertThatIOException().isThrownBy(() -> processes.run("sh", "-c", "echo broken >&2; exit 3"))
        .withMessageEndingWith("exited with 3: broken");
  }
}
