package dev.rollcall.conformance.exec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ListedStepsTest {
  private static final TraceHeader HEADER = header(Value.of(1), Value.of(2), Value.of(3), Value.of("3"));

  private static TraceHeader header(Value... keys) {
    return TraceHeader.of("M", "M", "TLC", List.of()).withConstants(Map.of("Keys", Value.setOf(keys)));
  }

  private static ActionInstance put(int key) {
    return new ActionInstance("Put", Map.of("k", Value.of(key)));
  }

  private static TraceSource taking(ActionInstance step, TraceHeader header, String... alsoEnabled) {
    return new Trace(header, List.of(
        new TraceState(0, TraceState.INIT, Map.of(), Map.of())
            .withEnabled(Stream.concat(Stream.of(step.step()), Stream.of(alsoEnabled)).toList()),
        new TraceState(1, step.action(), step.params(), Map.of()))).source("trace");
  }

  private static ListedSteps of(TraceSource... traces) {
    return ListedSteps.of(List.of(traces)).get(ListedSteps.Model.of(HEADER));
  }

  @Test
  void a_step_that_no_trace_takes_is_tried_if_its_arguments_are_known() {
    assertThat(of(taking(put(1), HEADER, "Put(k = 2)")).steps()).containsExactly(put(1), put(2));
  }

  @Test
  void a_step_whose_arguments_are_ambiguous_or_unknown_or_whose_action_is_never_taken_is_only_reported() {
    ListedSteps listed = of(taking(put(1), HEADER, "Put(k = 3)", "Put(k = 4)", "Next"));

    assertThat(listed.steps()).containsExactly(put(1));
    assertThat(listed.notChecked()).contains("that the traces never take");
  }

  @Test
  void the_steps_of_a_trace_with_other_constants_are_not_tried() {
    assertThat(of(taking(put(1), HEADER), taking(put(9), header(Value.of(9)))).steps()).containsExactly(put(1));
  }

  @Test
  void the_step_on_which_a_saved_failure_ends_is_tried_unless_it_may_be_an_enabled_one_with_a_choice() {
    assertThat(of(taking(put(1), HEADER.withNote("tried", "Drop(k = 2)"))).steps())
        .containsExactly(new ActionInstance("Drop", Map.of("k", Value.of(2))), put(1));
    assertThat(of(taking(put(1), HEADER.withNote("tried", "Put(k = 1, v = 2)"))).steps()).containsExactly(put(1));
  }
}
