package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Refusal;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExplorableSystem.FaultedStep;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.Protocol;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the membership adapter's support for state exploration: snapshots, unmodelled state and fault injection. */
class ExplorationTest {
  private final ExplorableSystem system = start();

  private static ExplorableSystem start() {
    Trace trace = TwoNodes.join();
    return new MembershipFactory().start(trace.header(), trace.states().get(0));
  }

  private static Map<String, Value> params(String... names) {
    return names.length == 1
        ? Map.of("p", Value.of(names[0]))
        : Map.of("d", Value.of(names[0]), "t", Value.of(names[1]));
  }

  private void take(String... steps) {
    for (String step : steps) {
      String[] words = step.split(" ");
      Map<String, Value> params = words.length == 1 ? Map.of() : params(words[1].split(","));
      assertThat(system.perform(words[0], params)).as(step).isEqualTo(StepResult.performed());
    }
  }

  private Object hiddenAfter(String... steps) {
    Object before = system.snapshot();
    take(steps);
    Object hidden = system.hiddenState();
    system.restore(before);
    return hidden;
  }

  private FaultedStep under(StoreFault fault, String action, String... names) {
    return system.performUnder(fault, action, params(names)).orElseThrow();
  }

  private static FaultedStep refused(Refusal reason, boolean struck) {
    return new FaultedStep(StepResult.refused(reason.name()), struck);
  }

  private static FaultedStep performed(boolean struck) {
    return new FaultedStep(StepResult.performed(), struck);
  }

  @Test
  void restoring_a_snapshot_restores_both_the_spec_variables_and_the_state_that_the_spec_does_not_model() {
    take("NodeJoin n1", "NodeJoin n2", "LeaseEnds n2", "FindSilent n1,n2", "SendHeartbeat n1");
    Object snapshot = system.snapshot();
    Map<String, Value> projected = system.project();
    Object hidden = system.hiddenState();
    take("NodeJoinComplete n2", "CutStore n1", "LeaseEnds n1", "NodeCrash n2");
    assertThat(system.project()).isNotEqualTo(projected);
    system.restore(snapshot);
    assertThat(system.snapshot()).isSameAs(snapshot);
    assertThat(system.project()).isEqualTo(projected);
    assertThat(system.hiddenState()).isEqualTo(hidden);
  }

  @Test
  void a_snapshot_of_one_simulated_cluster_can_be_restored_in_another() {
    take("NodeJoin n1", "LeaseEnds n1");
    ExplorableSystem other = start();
    other.restore(system.snapshot());
    assertThat(other.snapshot()).isEqualTo(system.snapshot());
    assertThat(other.perform("SendHeartbeat", params("n1"))).isEqualTo(StepResult.performed());
    take("SendHeartbeat n1");
    assertThat(other.snapshot()).isEqualTo(system.snapshot());
  }

  @Test
  void repeating_the_same_steps_from_the_same_state_gives_an_equal_snapshot_even_if_they_poll_heartbeats() {
    String[] path = {"LeaseEnds n2", "FindSilent n1,n2", "SendHeartbeat n1"};
    // Join before taking the snapshot. Each join stores a unique token, so a repeated join would give a different
    // state.
    take("NodeJoin n1", "NodeJoin n2");
    Object start = system.snapshot();
    take(path);
    Object once = system.snapshot();
    system.restore(start);
    take(path);
    assertThat(system.snapshot()).isNotSameAs(once).isEqualTo(once).hasSameHashCodeAs(once);
  }

  @Test
  void the_comparison_of_unmodelled_state_ignores_heartbeat_counters_and_absolute_incarnation_numbers() {
    assertThat(hiddenAfter("NodeJoin n1", "SendHeartbeat n1")).isEqualTo(hiddenAfter("NodeJoin n1"));
    assertThat(hiddenAfter("NodeJoin n1", "NodeJoin n2", "NodeLeave n2", "NodeJoin n2"))
        .isEqualTo(hiddenAfter("NodeJoin n1", "NodeJoin n2"));
  }

  @Test
  void the_comparison_of_unmodelled_state_distinguishes_an_expired_lease_from_no_lease() {
    assertThat(hiddenAfter("NodeJoin n1", "LeaseEnds n1")).isNotEqualTo(hiddenAfter("NodeJoin n1", "NodeCrash n1"));
  }

  @Test
  void the_unmodelled_state_records_whether_a_stored_incarnation_belongs_to_a_running_process() {
    assertThat(hiddenAfter("NodeJoin n1", "NodeCrash n1").toString())
        .contains("incarnation in the record of n1 = 3").contains("incarnation of the primary = 3");
    assertThat(hiddenAfter("NodeJoin n1").toString()).contains("incarnation in the record of n1 = 1");
  }

  @Test
  void store_faults_are_not_injected_into_environment_steps() {
    assertThat(system.performUnder(StoreFault.CONFLICT, "CutStore", params("n1"))).isEmpty();
    assertThat(system.performUnder(StoreFault.CONFLICT, "LeaseEnds", params("n1"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
  void a_store_outage_during_a_step_leaves_the_state_unchanged(int call) {
    Object before = system.snapshot();
    assertThat(under(StoreFault.unavailableAt(call), "NodeJoin", "n1"))
        .isEqualTo(refused(Refusal.STORE_UNAVAILABLE, true));
    assertThat(system.snapshot()).isEqualTo(before);
  }

  @Test
  void an_injected_store_fault_is_not_triggered_if_the_step_ends_before_the_targeted_store_call() {
    assertThat(under(StoreFault.unavailableAt(99), "NodeJoin", "n1")).isEqualTo(performed(false));
    assertThat(under(StoreFault.CONFLICT, "NodeJoin", "n1")).isEqualTo(refused(Refusal.NOT_IN_THIS_STATE, false));
    assertThat(under(StoreFault.UNKNOWN_COMMITTED, "SyncViews", "n1")).isEqualTo(performed(false));
  }

  @Test
  void a_fault_is_not_triggered_for_a_process_that_is_cut_off_from_the_store() {
    take("CutStore n1");
    assertThat(under(StoreFault.unavailableAt(0), "NodeJoin", "n1"))
        .isEqualTo(refused(Refusal.STORE_UNAVAILABLE, false));
  }

  @Test
  void a_commit_conflict_leaves_the_state_unchanged() {
    Object before = system.snapshot();
    assertThat(under(StoreFault.CONFLICT, "NodeJoin", "n1")).isEqualTo(refused(Refusal.CONFLICT, true));
    assertThat(system.snapshot()).isEqualTo(before);
  }

  @ParameterizedTest
  @EnumSource(value = StoreFault.Kind.class, names = {"UNKNOWN_COMMITTED", "UNKNOWN_NOT_COMMITTED"})
  void a_step_with_an_unknown_commit_outcome_takes_effect_exactly_once(StoreFault.Kind kind) {
    Object before = system.snapshot();
    take("NodeJoin n1");
    Object joined = system.hiddenState();
    Map<String, Value> projected = system.project();
    system.restore(before);
    assertThat(under(new StoreFault(kind, 0), "NodeJoin", "n1")).isEqualTo(performed(true));
    assertThat(system.project()).isEqualTo(projected);
    assertThat(system.hiddenState()).isEqualTo(joined);
  }

  @Test
  void an_action_has_one_refusal_reason_for_each_guard_and_one_for_a_store_outage() {
    Map<String, Set<String>> reasons = new MembershipFactory().refusalReasons();
    assertThat(reasons).hasSameSizeAs(Protocol.standard().actions())
        .containsEntry("NodeJoin", Set.of("NOT_IN_THIS_STATE", "OTHER_SETTINGS", "STORE_UNAVAILABLE"))
        .containsEntry("PrimaryStepDown", Set.of("FENCED", "NOT_PRIMARY", "HAS_QUORUM", "LEASE_STILL_LIVE"));
    assertThat(new MembershipFactory().actWithoutStore()).containsExactly("PrimaryStepDown");
  }
}
