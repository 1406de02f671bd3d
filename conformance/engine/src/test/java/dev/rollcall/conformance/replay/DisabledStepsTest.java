package dev.rollcall.conformance.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.replay.Difference.VariableDifference;
import dev.rollcall.conformance.replay.ReplayResult.Conforms;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DisabledStepsTest {
  private final ActionCoverage coverage = new ActionCoverage();

  private ReplayResult replay(ToyLock.Fault fault, Trace trace) {
    return new Replayer(ToyLock.factory(fault)).replay(trace.stream("lock.itf.json"), coverage);
  }

  private Diverged diverge(ToyLock.Fault fault, Trace trace) {
    return (Diverged) replay(fault, trace);
  }

  private static Trace handOver() {
    return ToyLock.withEnabled(ToyLock.handOver());
  }

  private static Trace with(Trace trace, int index, List<String> enabled) {
    List<TraceState> states = new ArrayList<>(trace.states());
    states.set(index, states.get(index).withEnabled(enabled));
    return new Trace(trace.header(), states);
  }

  @Test
  void replay_passes_if_the_implementation_refuses_every_step_that_the_spec_disables() {
    // The lock has five possible steps. The six states disable 2, 2, 3, 2, 2 and 1 of them, for a total of 12 refusals.
    assertThat(replay(ToyLock.Fault.NONE, handOver())).isEqualTo(new Conforms(5, 12));
    assertThat(coverage.refusals().total()).isEqualTo(12);
    assertThat(coverage.refusals().counts().get("Release"))
        .isEqualTo(Map.of("nobody holds the lock", 4L));
  }

  @ParameterizedTest
  @EnumSource(value = ToyLock.Fault.class, names = {"GREEDY", "SLOPPY", "SECRETIVE", "BRITTLE"})
  void replay_cannot_detect_a_missing_guard_if_the_trace_does_not_list_the_enabled_steps(ToyLock.Fault fault) {
    assertThat(replay(fault, ToyLock.handOver())).isEqualTo(new Conforms(5));
  }

  @Test
  void replay_reports_a_divergence_in_the_state_where_the_implementation_performs_a_disabled_step() {
    Diverged diverged = diverge(ToyLock.Fault.GREEDY, handOver());
    assertThat(diverged.kind()).isEqualTo(Kind.PERFORMED_THOUGH_DISABLED);
    assertThat(diverged.step()).isEqualTo(1);
    assertThat(diverged.steps()).isEqualTo(1);
    assertThat(diverged.tried())
        .contains(new ActionInstance("Ask", Map.of("c", Value.of("alice"))));
    assertThat(diverged.expected()).isEqualTo(handOver().states().get(1));
    assertThat(diverged.details().differences())
        .extracting(VariableDifference::variable)
        .containsExactly("queue");
    assertThat(coverage.counts()).isEqualTo(Map.of("Ask", 1L));
  }

  @Test
  void replay_reports_a_divergence_if_a_refused_step_changes_a_variable() {
    Diverged diverged = diverge(ToyLock.Fault.SLOPPY, handOver());
    assertThat(diverged.kind()).isEqualTo(Kind.CHANGED_THOUGH_REFUSED);
    assertThat(diverged.details().reason()).isEqualTo("nobody holds the lock");
    assertThat(diverged.details().differences()).hasSize(1);
  }

  @Test
  void replay_reports_a_divergence_if_a_refused_step_changes_internal_state_outside_the_spec_variables() {
    Diverged diverged = diverge(ToyLock.Fault.SECRETIVE, handOver());
    assertThat(diverged.kind()).isEqualTo(Kind.CHANGED_THOUGH_REFUSED);
    assertThat(diverged.details().differences()).isEmpty();
  }

  @Test
  void an_exception_from_a_disabled_step_is_reported_as_a_crash() {
    Diverged diverged = diverge(ToyLock.Fault.BRITTLE, handOver());
    assertThat(diverged.kind()).isEqualTo(Kind.CRASHED);
    assertThat(diverged.tried()).map(ActionInstance::step).contains("Release");
    assertThat(diverged.details().crash()).isPresent();
  }

  @Test
  void disabled_steps_are_also_tried_in_the_last_state() {
    List<String> enabled = List.of("Ask(c = alice)", "Ask(c = carol)", "Release");
    Diverged diverged = diverge(ToyLock.Fault.NONE, with(handOver(), 5, enabled));
    assertThat(diverged.step()).isEqualTo(5);
    assertThat(diverged.steps()).isEqualTo(5);
    assertThat(diverged.tried()).map(ActionInstance::step).contains("Ask(c = bob)");
  }

  @Test
  void replay_ignores_an_enabled_step_that_the_adapter_does_not_offer() {
    Trace trace = handOver();
    List<String> enabled = new ArrayList<>(trace.states().get(0).enabled().orElseThrow());
    enabled.add("LightningStrikes");
    assertThat(replay(ToyLock.Fault.NONE, with(trace, 0, enabled))).isEqualTo(new Conforms(5, 12));
  }

  @Test
  void replay_reports_a_divergence_if_the_implementation_refuses_a_step_of_the_trace() {
    Diverged diverged = diverge(ToyLock.Fault.NARROW, handOver());
    assertThat(diverged.kind()).isEqualTo(Kind.REFUSED);
    assertThat(diverged.tried()).isEmpty();
  }
}
