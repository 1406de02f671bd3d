package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import org.junit.jupiter.api.Test;

class NodeRecoverTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");
  private final TestProcess n3 = cluster.member("n3");

  private void n1IsFailed() {
    cluster.fallsSilent(n1);
    n2.does(new DetectFailure(), n1);
    n2.does(new MarkNodeFailed(), n1);
  }

  @Test
  void a_failed_node_recovers_by_deleting_its_record_and_resetting_its_local_state() {
    n1IsFailed();
    n1.does(new NodeRecover());
    assertThat(n1.recordState()).isEqualTo(NodeState.LEFT);
    assertThat(n1.state).isEqualTo(ProcessState.NEW.withHistory(n1.state.history()));
    assertThat(cluster.electorate().active()).containsExactly(n2.id, n3.id);
    assertThat(cluster.view().members()).containsExactly(n2.id, n3.id);
  }

  @Test
  void a_recovered_node_rejoins_with_a_new_incarnation() {
    long before = n1.state.incarnation();
    n1IsFailed();
    n1.does(new NodeRecover());
    n1.does(new NodeJoin());
    assertThat(n1.recordState()).isEqualTo(NodeState.JOINING);
    assertThat(n1.state.incarnation()).isGreaterThan(before);
    assertThat(n1.state.believesPrimary()).isFalse();
  }

  @Test
  void a_superseded_process_resets_its_state_without_deleting_the_record_of_the_newer_incarnation() {
    n1IsFailed();
    TestProcess restarted = cluster.process("n1");
    restarted.does(new NodeRecover());
    restarted.does(new NodeJoin());
    n1.does(new NodeRecover());
    assertThat(n1.state.isRunning()).isFalse();
    assertThat(restarted.recordState()).isEqualTo(NodeState.JOINING);
    restarted.does(new NodeJoinComplete());
  }

  @Test
  void recovery_is_refused_for_a_node_that_has_not_failed() {
    n1.isRefused(new NodeRecover(), Refusal.NOT_IN_THIS_STATE);
    n1.does(new NodeLeave());
    n1.isRefused(new NodeRecover(), Refusal.NOT_IN_THIS_STATE);
  }

  @Test
  void a_node_needs_no_quorum_to_recover_from_being_marked_as_failed() {
    n1IsFailed();
    cluster.isolates(n1);
    n1.does(new NodeRecover());
  }
}
