package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TakeOverTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");
  private final TestProcess restarted = cluster.process("n1");

  @Test
  void a_restarted_process_marks_its_previous_incarnation_as_failed_once_the_heartbeat_has_timed_out() {
    cluster.fallsSilent(n1);
    restarted.does(new TakeOver());
    assertThat(restarted.recordState()).isEqualTo(NodeState.FAILED);
    assertThat(cluster.view().members()).containsExactly(n2.id);
    assertThat(cluster.primary().holder()).isEmpty();
    assertThat(n1.isPrimary()).isFalse();
    restarted.does(new NodeRecover());
    restarted.does(new NodeJoin());
  }

  @Test
  void a_restarted_process_needs_neither_votes_nor_a_quorum_to_take_over_its_node_id() {
    cluster.fallsSilent(n1);
    cluster.isolates(restarted);
    restarted.does(new TakeOver());
  }

  @Test
  void a_process_restarted_with_a_lower_drift_waits_for_the_recorded_drift() {
    MembershipConfig recorded = n1.context.config();
    TestProcess optimist = new TestProcess(cluster, n1.id, recorded.withMaxDrift(0));
    Duration timeout = recorded.silenceAfter(recorded.leaseDuration());
    optimist.polls();
    for (int i = 0; i < 10; i++) {
      cluster.advance(timeout.minusMillis(1).dividedBy(10));
      optimist.polls();
    }
    optimist.isRefused(new TakeOver(), Refusal.NOT_SILENT);

    cluster.advance(Duration.ofMillis(1));
    optimist.polls();
    optimist.does(new TakeOver());
  }

  @Test
  void a_process_that_still_sends_heartbeats_is_not_taken_over() {
    restarted.polls();
    restarted.isRefused(new TakeOver(), Refusal.NOT_SILENT);
    cluster.fallsSilent(n1);
    n1.does(new SendHeartbeat());
    restarted.isRefused(new TakeOver(), Refusal.NOT_SILENT);
  }

  @Test
  void a_running_member_cannot_take_over_its_own_node_id_as_if_it_had_restarted() {
    cluster.fallsSilent(n1);
    n2.isRefused(new TakeOver(), Refusal.NOT_SILENT);
  }

  @Test
  void a_restarted_process_deletes_the_record_of_a_previous_incarnation_that_was_joining_or_leaving() {
    TestProcess n3 = cluster.joining("n3");
    TestProcess n3Again = cluster.process("n3");
    cluster.fallsSilent(n3);
    n3Again.does(new TakeOver());
    assertThat(n3Again.recordState()).isEqualTo(NodeState.LEFT);
    n1.does(new NodeLeave());
    cluster.fallsSilent(n1, n3);
    restarted.does(new TakeOver());
    assertThat(restarted.recordState()).isEqualTo(NodeState.LEFT);
  }

  @Test
  void a_restarted_process_cannot_take_over_its_node_id_if_the_node_is_already_marked_as_failed() {
    cluster.member("n3");
    cluster.fallsSilent(n1);
    n2.does(new DetectFailure(), n1);
    n2.does(new MarkNodeFailed(), n1);
    restarted.isRefused(new TakeOver(), Refusal.NOT_SILENT);
  }
}
