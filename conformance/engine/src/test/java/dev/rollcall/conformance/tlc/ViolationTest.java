package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.Counterexample;
import dev.rollcall.conformance.tlc.Outcome.Kind;
import dev.rollcall.conformance.tlc.Outcome.Violated;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ViolationTest {
  private static Violated violation(TlcRun run, Kind kind, String property) {
    Violated violated = Specs.violated(Tlc.check(run));
    assertThat(violated.kind()).isEqualTo(kind);
    assertThat(violated.property()).isEqualTo(property);
    return violated;
  }

  private static List<String> actions(Violated violated) {
    return violated.counterexample().steps().stream().map(TraceState::action).toList();
  }

  @Test
  void a_violated_invariant_is_named_and_shown_with_actions_and_parameters() {
    Violated violated = violation(Specs.lock("InvariantViolated"), Kind.INVARIANT, "NobodyTwice");
    assertThat(actions(violated)).containsExactly("Init", "Acquire", "Release", "Acquire");
    TraceState last = violated.counterexample().steps().get(3);
    assertThat(last.params()).isEqualTo(Map.of("c", Value.of("c1")));
    assertThat(last.vars())
        .isEqualTo(
            Map.of(
                "holder", Value.setOf(List.of(Value.of("c1"))),
                "uses", Value.funOf(Map.of(Value.of("c1"), Value.of(2), Value.of("c2"), Value.of(0)))));
  }

  @Test
  void a_violated_action_property_is_named_as_in_the_configuration() {
    Violated violated = violation(Specs.lock("ActionViolated"), Kind.ACTION_PROPERTY, "NeverReleased");
    assertThat(actions(violated)).containsExactly("Init", "Acquire", "Release");
  }

  @Test
  void the_violated_temporal_property_is_identified_among_several() {
    Violated violated = violation(Specs.lock("TemporalViolated"), Kind.TEMPORAL, "HeldForEver");
    assertThat(violated.counterexample().stuttering()).isTrue();
  }

  @Test
  void a_temporal_counterexample_may_stutter_in_the_initial_state() {
    Violated violated = violation(Specs.lock("MayNeverBeHeld"), Kind.TEMPORAL, "EventuallyHeld");
    assertThat(actions(violated)).containsExactly("Init");
    assertThat(violated.counterexample().stuttering()).isTrue();
  }

  @Test
  void a_lasso_counterexample_records_where_its_loop_starts() {
    Counterexample trace =
        violation(Specs.counter("LoopViolated"), Kind.TEMPORAL, "StaysLow").counterexample();
    assertThat(trace.stuttering()).isFalse();
    assertThat(trace.loopStart()).isPresent();
    assertThat(trace.loopLabel()).map(ActionLabel::action).contains("Reset");
    assertThat(trace.steps().get(trace.loopStart().getAsInt()).vars())
        .containsEntry("n", Value.of(0));
  }

  @Test
  void the_violated_refinement_property_is_identified_when_several_are_checked() {
    Violated violated =
        violation(Specs.counter("RefinementViolated"), Kind.REFINEMENT, "RefinesShorterCycle");
    assertThat(actions(violated)).containsExactly("Init", "Increment", "Increment", "Increment");
  }

  @Test
  void the_initial_predicate_of_a_property_is_checked_in_the_initial_state() {
    Violated violated = violation(Specs.counter("WrongStart"), Kind.REFINEMENT, "StartsAtOne");
    assertThat(actions(violated)).containsExactly("Init");
  }

  @Test
  void a_deadlock_is_reported_only_if_the_check_is_enabled() {
    TlcRun run = Specs.counter("Deadlock");
    assertThat(Tlc.check(run).passed()).isTrue();
    violation(run.withDeadlockCheck(true), Kind.DEADLOCK, "Deadlock");
  }

  @Test
  void a_false_assumption_is_a_violation_without_a_trace() {
    Violated violated = Specs.violated(Tlc.check(Specs.counter("Assumption")));
    assertThat(violated.kind()).isEqualTo(Kind.ASSUMPTION);
    assertThat(violated.counterexample().steps()).isEmpty();
  }

  @Test
  void a_counterexample_under_symmetry_contains_only_valid_steps() {
    Violated violated = violation(Specs.lock("SymmetricViolated"), Kind.INVARIANT, "NobodyTwice");
    List<TraceState> steps = violated.counterexample().steps();
    for (int i = 1; i < steps.size(); i++) {
      if (steps.get(i).action().equals("Acquire")) {
        Value holder = Value.setOf(List.of(steps.get(i).params().get("c")));
        assertThat(steps.get(i).vars()).containsEntry("holder", holder);
      }
    }
  }
}
