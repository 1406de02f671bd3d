package dev.rollcall.tools.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.verify.CodeMutants;
import dev.rollcall.tools.harness.TraceConstants;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the verification of the wait queue detects mutants and invalid steps. */
class QueueAdapterTest {
  private static final Path SPECS = Path.of("..", "..", "tla");

  @Test
  @Tag("slow")
  void the_wait_queue_conforms_to_its_specification_and_all_its_mutants_are_killed()
      throws IOException, InterruptedException {
    assertThat(CodeMutants.run(SPECS, "queue", QueueImplementation.withMutants(), List.of(), 1, Progress.NONE))
        .isNotEmpty().allMatch(Verdict.MutantRow::killed);
  }

  @Test
  void the_queue_adapter_rejects_a_step_with_an_unknown_action_or_process() {
    TraceConstants constants = new TraceConstants(Map.of("Procs", Value.setOf(List.of(Value.of("p1")))));
    try (QueueAdapter queue = new QueueAdapter(constants, new QueueMembers.Rules(plan -> plan, step -> step))) {
      assertThatThrownBy(() -> queue.perform("Grant", Map.of())).isInstanceOf(UnknownActionException.class);
      assertThatThrownBy(() -> queue.perform("Want", Map.of())).isInstanceOf(BadParameterException.class);
      assertThatThrownBy(() -> queue.perform("Want", Map.of("p", Value.of("Old"))))
          .isInstanceOf(BadParameterException.class);
    }
  }
}
