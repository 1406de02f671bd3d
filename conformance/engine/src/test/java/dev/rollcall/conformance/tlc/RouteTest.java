package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.Counterexample;
import dev.rollcall.conformance.tlc.Outcome.Violated;
import dev.rollcall.conformance.trace.TraceState;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests runs that follow a given sequence of steps instead of searching all behaviours. */
class RouteTest {
  private static List<String> steps(Counterexample found) {
    return Stream.concat(TraceState.steps(found.steps()).stream(),
        found.loopLabel().map(ActionLabel::step).stream()).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"InvariantViolated", "ActionViolated", "SymmetricViolated", "OnlyTemporalViolated"})
  void replaying_a_counterexample_violates_the_same_property(String config) {
    Violated searched = Specs.violated(Tlc.check(Specs.lock(config)));
    List<String> steps = steps(searched.counterexample());
    CheckResult followed = Tlc.check(Specs.lock(config).along(steps));
    assertThat(Specs.violated(followed).property()).isEqualTo(searched.property());
    assertThat(followed.stats().distinct()).isLessThanOrEqualTo(steps.size() + 1);
  }

  @Test
  void replaying_a_truncated_or_impossible_counterexample_finds_no_violation() {
    TlcRun run = Specs.lock("InvariantViolated").withDeadlockCheck(true);
    List<String> steps = steps(Specs.violated(Tlc.check(run)).counterexample());
    assertThat(Tlc.check(run.along(steps.subList(0, steps.size() - 1))).outcome()).isInstanceOf(Outcome.Passed.class);
    assertThat(Tlc.check(run.along(Stream.concat(Stream.of("Steal"), steps.stream()).toList())).outcome())
        .isInstanceOf(Outcome.Passed.class);
  }

  @Test
  void the_end_of_a_replayed_step_sequence_causes_no_spurious_liveness_violation() {
    assertThat(Tlc.check(Specs.lock("TemporalPasses").along(List.of())).outcome()).isInstanceOf(Outcome.Passed.class);
  }
}
