package dev.rollcall.conformance.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.replay.Difference.VariableDifference;
import dev.rollcall.conformance.replay.ReplayResult.Conforms;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplayerTest {
  private final ActionCoverage coverage = new ActionCoverage();

  private ReplayResult replay(ToyLock.Fault fault, Trace trace) {
    return new Replayer(ToyLock.factory(fault)).replay(trace.stream("lock.itf.json"), coverage);
  }

  private static Trace withState(TraceState state) {
    Trace trace = ToyLock.trace("Ask alice");
    return new Trace(trace.header(), List.of(trace.states().get(0), state));
  }

  @Test
  void replay_passes_if_the_implementation_matches_the_spec_at_every_step() {
    assertThat(replay(ToyLock.Fault.NONE, ToyLock.handOver())).isEqualTo(new Conforms(5));
    assertThat(coverage.counts()).isEqualTo(Map.of("Ask", 2L, "Grant", 2L, "Release", 1L));
    assertThat(coverage.missing(List.of("Ask", "Steal"))).containsExactly("Steal");
  }

  @Test
  void the_divergence_for_a_refused_step_includes_the_reason_that_the_implementation_gave() {
    var diverged = (Diverged) replay(ToyLock.Fault.NARROW, ToyLock.handOver());
    assertThat(diverged.kind()).isEqualTo(Kind.REFUSED);
    assertThat(diverged.step()).isEqualTo(2);
    assertThat(diverged.details().reason()).contains("bob cannot wait");
    assertThat(coverage.counts()).isEqualTo(Map.of("Ask", 1L));
  }

  @Test
  void a_state_mismatch_reports_only_the_differing_values() {
    var diverged = (Diverged) replay(ToyLock.Fault.UNFAIR, ToyLock.handOver());
    assertThat(diverged.kind()).isEqualTo(Kind.STATE_DIFFERS);
    assertThat(diverged.step()).isEqualTo(3);
    assertThat(diverged.details().differences())
        .extracting(VariableDifference::variable)
        .containsExactly("holder", "queue", "grants");
    assertThat(diverged.details().differences().get(2).parts())
        .containsExactly(
            new Difference("grants[alice]", "1", "0"), new Difference("grants[bob]", "0", "1"));
  }

  @Test
  void replay_reports_an_invariant_violation_in_the_implementation_even_if_its_variables_match_the_spec() {
    var diverged = (Diverged) replay(ToyLock.Fault.SHARED, ToyLock.handOver());
    assertThat(diverged.kind()).isEqualTo(Kind.INVARIANT_VIOLATED);
    assertThat(diverged.step()).isEqualTo(5);
    assertThat(diverged.details().violations())
        .extracting(InvariantViolation::name)
        .containsExactly("MutualExclusion");
  }

  @Test
  void an_exception_in_the_implementation_is_reported_as_a_divergence_with_its_stack_trace() {
    Trace trace = ToyLock.trace("Ask bob", "Grant", "Release", "Ask bob", "Grant", "Release",
        "Ask carol", "Grant");
    var diverged = (Diverged) replay(ToyLock.Fault.WORN_OUT, trace);
    assertThat(diverged.kind()).isEqualTo(Kind.CRASHED);
    assertThat(diverged.step()).isEqualTo(8);
    assertThat(diverged.details().crash().orElseThrow().getStackTrace()[0].getMethodName())
        .isEqualTo("grant");
  }

  @Test
  void replay_reports_a_divergence_at_step_0_if_the_initial_states_differ() {
    Trace trace = ToyLock.trace("Ask alice");
    Trace late = new Trace(trace.header(), List.of(trace.states().get(1).at(0)));
    assertThat(((Diverged) replay(ToyLock.Fault.NONE, late)).step()).isZero();
  }

  @Test
  void an_action_unknown_to_the_adapter_causes_an_error_that_names_the_trace_and_the_state_index() {
    Trace trace = withState(new TraceState(1, "Steal", Map.of(), Map.of()));
    assertThatThrownBy(() -> replay(ToyLock.Fault.NONE, trace))
        .isInstanceOf(UnknownActionException.class)
        .hasMessage(
            "lock.itf.json: state 1: unknown action \"Steal\"; the adapter knows Ask, Grant,"
                + " Release. Map the spec's new action to the implementation, or correct the trace");
  }

  @Test
  void a_parameter_of_the_wrong_shape_is_an_error_that_names_it() {
    Trace trace = withState(new TraceState(1, "Ask", Map.of("c", Value.of(7)), Map.of()));
    assertThatThrownBy(() -> replay(ToyLock.Fault.NONE, trace))
        .isInstanceOf(BadParameterException.class)
        .hasMessageContaining("lock.itf.json: state 1: action Ask, parameter \"c\"")
        .hasMessageContaining("expected a client's name, found the number 7");
  }

  @Test
  void a_trace_state_without_an_action_is_an_error() {
    Trace trace = withState(new TraceState(1, TraceState.NO_ACTION, Map.of(), Map.of()));
    assertThatThrownBy(() -> replay(ToyLock.Fault.NONE, trace))
        .isInstanceOf(UnreplayableTraceException.class)
        .hasMessageContaining("lock.itf.json: state 1: the trace does not name the action");
  }

  @Test
  void replay_throws_if_the_trace_and_the_adapter_do_not_have_the_same_variables() {
    var header = TraceHeader.of("Lock", "", "", List.of("holder", "fair"));
    var vars = Map.of("holder", Value.of("none"), "fair", Value.of(true));
    var trace = new Trace(header, List.of(new TraceState(0, "Init", Map.of(), vars)));
    assertThatThrownBy(() -> replay(ToyLock.Fault.NONE, trace))
        .isInstanceOf(UnreplayableTraceException.class)
        .hasMessageContaining("only in the trace: fair")
        .hasMessageContaining("only in the projection: grants, queue");
  }
}
