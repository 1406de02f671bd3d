package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemorySnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A snapshot of a machine is started while the original goes on: two processes have one incarnation and one memory. */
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
  void when_one_of_the_two_has_sent_a_heartbeat_then_the_other_can_change_nothing() {
    TestProcess clone = cloneOf(n1);
    clone.does(new SendHeartbeat());
    for (ProtocolAction action : List.of(new SendHeartbeat(), new SyncViews(), new NodeLeave(), new NodeLeaveComplete(),
        new ElectPrimary(), new PrimaryStepDown())) {
      n1.isRefused(action, Refusal.FENCED);
    }
    clone.does(new SendHeartbeat());
  }

  @Test
  void when_the_other_gives_up_then_the_record_stays_as_it_is() {
    TestProcess clone = cloneOf(n1);
    n1.does(new SendHeartbeat());
    MemorySnapshot contents = cluster.contents();
    clone.does(new NodeRecover());
    assertThat(clone.state.isRunning()).isFalse();
    assertThat(cluster.contents()).isEqualTo(contents);
    n1.does(new SendHeartbeat());
  }

  @Test
  void when_the_clone_has_resigned_then_the_next_heartbeat_of_the_original_ends_its_claim() {
    TestProcess clone = cloneOf(n1);
    clone.does(new NodeLeave());
    n2.does(new ElectPrimary());
    assertThat(n1.isPrimary()).isTrue();
    n1.does(new SendHeartbeat());
    assertThat(n1.isPrimary()).isFalse();
    assertThat(cluster.primary().isHeldBy(n2.id)).isTrue();
  }

  /** On a speculative version, the election may be seconds older than the heartbeat. */
  @Test
  void when_the_original_is_elected_after_the_reads_of_a_heartbeat_of_the_clone_then_that_conflicts() {
    n1.does(new NodeLeave());
    TestProcess clone = cloneOf(n2);
    clone.during(() -> n2.does(new ElectPrimary())).conflicts(new SendHeartbeat(), null);
    clone.does(new SendHeartbeat());
    assertThat(cluster.primary().holder()).isEmpty();
  }

  @Test
  void when_the_reply_to_a_heartbeat_was_lost_then_still_only_one_of_the_two_goes_on() {
    StepOutcome unknown = n1.meeting(Fault.UNKNOWN_NOT_COMMITTED).tries(new SendHeartbeat());
    TestProcess clone = cloneOf(n1);
    clone.does(new SendHeartbeat());
    n1.state = new Settlement().settle(
        new SendHeartbeat(), n1.context, (StepOutcome.OutcomeUnknown) unknown, null).process();
    n1.does(new SendHeartbeat());
    clone.isRefused(new SendHeartbeat(), Refusal.FENCED);
  }

  static List<Fault> lostReplies() {
    return List.of(Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED);
  }

  @ParameterizedTest
  @MethodSource("lostReplies")
  void when_replies_are_lost_again_and_again_then_a_process_still_knows_its_own_heartbeat(Fault lost) {
    TestProcess joining = cluster.joining("n3");
    for (ProtocolAction action : List.of(new SendHeartbeat(), new NodeJoinComplete(), new SendHeartbeat())) {
      StepOutcome outcome = joining.meeting(lost).tries(action);
      for (Fault next : List.of(Fault.UNKNOWN_NOT_COMMITTED, Fault.UNKNOWN_COMMITTED, Fault.unavailableAt(1), lost)) {
        if (outcome instanceof StepOutcome.OutcomeUnknown unknown) {
          outcome = new Settlement().settle(action, joining.meeting(next).context, unknown, null);
        }
      }
      if (outcome instanceof StepOutcome.OutcomeUnknown unknown) {
        outcome = new Settlement().settle(action, joining.meeting(Fault.NONE).context, unknown, null);
      }
      assertThat(outcome).isInstanceOf(StepOutcome.Performed.class);
      joining.state = outcome.process();
      joining.does(new SendHeartbeat());
    }
    assertThat(joining.recordState()).isEqualTo(NodeState.ACTIVE);
  }
}
