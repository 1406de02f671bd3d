package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests a VM snapshot that is started while the original still runs, so that two processes share an incarnation. */
class ClonedProcessTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");

  private TestProcess cloneOf(TestProcess original) {
    TestProcess clone = cluster.process(original.id.value());
    clone.state = original.state;
    return clone;
  }

  @Test
  void a_heartbeat_from_a_vm_clone_of_a_process_fences_the_original_process() {
    TestProcess clone = cloneOf(n1);
    clone.does(new SendHeartbeat());
    for (ProtocolAction action : List.of(new SendHeartbeat(), new SyncViews(), new NodeLeave(), new NodeLeaveComplete(),
        new ElectPrimary(), new PrimaryStepDown())) {
      n1.isRefused(action, Refusal.FENCED);
    }
    clone.does(new SendHeartbeat());
  }

  @Test
  void a_fenced_vm_clone_of_a_process_resets_its_local_state_without_changing_the_store() {
    TestProcess clone = cloneOf(n1);
    n1.does(new SendHeartbeat());
    MemorySnapshot contents = cluster.contents();
    clone.does(new NodeRecover());
    assertThat(clone.state.isRunning()).isFalse();
    assertThat(cluster.contents()).isEqualTo(contents);
    n1.does(new SendHeartbeat());
  }

  @Test
  void a_primary_gives_up_its_role_on_its_next_heartbeat_if_its_vm_clone_has_resigned() {
    TestProcess clone = cloneOf(n1);
    clone.does(new NodeLeave());
    n2.does(new ElectPrimary());
    assertThat(n1.isPrimary()).isTrue();
    n1.does(new SendHeartbeat());
    assertThat(n1.isPrimary()).isFalse();
    assertThat(cluster.primary().isHeldBy(n2.id)).isTrue();
  }

  /**
   * The heartbeat may use a cached read version, so it can conflict with an election that committed seconds earlier.
   */
  @Test
  void a_heartbeat_from_a_vm_clone_conflicts_if_the_original_process_is_concurrently_elected_primary() {
    n1.does(new NodeLeave());
    TestProcess clone = cloneOf(n2);
    clone.during(() -> n2.does(new ElectPrimary())).conflicts(new SendHeartbeat(), null);
    clone.does(new SendHeartbeat());
    assertThat(cluster.primary().holder()).isEmpty();
  }

  @Test
  void one_copy_is_fenced_if_a_process_is_cloned_while_the_outcome_of_its_heartbeat_is_unknown() {
    StepOutcome unknown = n1.withFault(Fault.UNKNOWN_NOT_COMMITTED).tries(new SendHeartbeat());
    TestProcess clone = cloneOf(n1);
    clone.does(new SendHeartbeat());
    n1.state = new SendHeartbeat().settle(
        n1.context, null, (StepOutcome.OutcomeUnknown) unknown, new Settlement(), cause -> {}).process();
    n1.does(new SendHeartbeat());
    clone.isRefused(new SendHeartbeat(), Refusal.FENCED);
  }

  static List<Fault> lostReplies() {
    return List.of(Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED);
  }

  @ParameterizedTest
  @MethodSource("lostReplies")
  void repeated_unknown_commit_outcomes_do_not_falsely_trigger_vm_clone_detection(Fault lost) {
    TestProcess joining = cluster.joining("n3");
    for (ProtocolAction action : List.of(new SendHeartbeat(), new NodeJoinComplete(), new SendHeartbeat())) {
      StepOutcome outcome = joining.withFault(lost).tries(action);
      for (Fault next : List.of(Fault.UNKNOWN_NOT_COMMITTED, Fault.UNKNOWN_COMMITTED, Fault.unavailableAt(1), lost)) {
        if (outcome instanceof StepOutcome.OutcomeUnknown unknown) {
          outcome = action.settle(joining.withFault(next).context, null, unknown, new Settlement(), cause -> {});
        }
      }
      if (outcome instanceof StepOutcome.OutcomeUnknown unknown) {
        outcome = action.settle(joining.withFault(Fault.NONE).context, null, unknown, new Settlement(), cause -> {});
      }
      assertThat(outcome).isInstanceOf(StepOutcome.Performed.class);
      joining.state = outcome.process();
      joining.does(new SendHeartbeat());
    }
    assertThat(joining.recordState()).isEqualTo(NodeState.ACTIVE);
  }
}
