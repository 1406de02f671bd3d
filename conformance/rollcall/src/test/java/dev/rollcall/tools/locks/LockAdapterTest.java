package dev.rollcall.tools.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.verify.CodeMutants;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the verification of locks detects mutants and invalid steps. */
class LockAdapterTest {
  private static final Path SPECS = Path.of("..", "..", "tla");

  @Test
  @Tag("slow")
  void the_lock_state_machine_conforms_to_its_specification_and_all_its_mutants_are_killed()
      throws IOException, InterruptedException {
    assertThat(CodeMutants.run(SPECS, "locks", LockImplementation.withMutants(), List.of(), 1, Progress.NONE))
        .isNotEmpty().allMatch(Verdict.MutantRow::killed);
  }

  @Test
  void the_lock_adapter_rejects_a_step_with_an_unknown_action_or_thread() {
    try (LockAdapter lock = new LockAdapter(List.of(), List.of("t1"))) {
      assertThatThrownBy(() -> lock.perform("Unlock", Map.of())).isInstanceOf(UnknownActionException.class);
      assertThatThrownBy(() -> lock.perform("Try", Map.of())).isInstanceOf(BadParameterException.class);
      assertThatThrownBy(() -> lock.perform("Try", Map.of("t", Value.of("t2"))))
          .isInstanceOf(BadParameterException.class);
    }
  }
}
