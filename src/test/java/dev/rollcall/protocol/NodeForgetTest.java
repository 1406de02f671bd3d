package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeForgetTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");
  private final TestProcess n3 = cluster.member("n3");

  @BeforeEach
  void failN3() {
    cluster.fallsSilent(n3);
    n1.does(new DetectFailure(), n3);
    n1.does(new MarkNodeFailed(), n3);
  }

  @Test
  void purging_a_failed_node_deletes_its_record_and_does_not_change_the_membership_view() {
    long view = cluster.view().number();
    ProcessState before = n2.state;
    n2.does(new NodeForget(), n3);
    assertThat(n3.recordState()).isEqualTo(NodeState.LEFT);
    assertThat(cluster.view().number()).isEqualTo(view);
    assertThat(n2.state).isEqualTo(before);
  }

  @Test
  void after_a_failed_node_is_purged_its_id_can_rejoin_and_its_old_process_is_fenced() {
    n2.does(new NodeForget(), n3);
    n3.isRefused(new SendHeartbeat(), Refusal.FENCED);
    cluster.member("n3");
    assertThat(n3.recordState()).isEqualTo(NodeState.ACTIVE);
    n3.isRefused(new SendHeartbeat(), Refusal.FENCED);
    n3.does(new NodeRecover());
    assertThat(n3.recordState()).as("the record of the new process").isEqualTo(NodeState.ACTIVE);
  }

  @Test
  void only_the_record_of_a_failed_node_can_be_purged() {
    n1.isRefused(new NodeForget(), n2, Refusal.NOT_IN_THIS_STATE);
    n1.isRefused(new NodeForget(), cluster.process("n9"), Refusal.NOT_IN_THIS_STATE);
    n1.does(new NodeForget(), n3);
    n2.isRefused(new NodeForget(), n3, Refusal.NOT_IN_THIS_STATE);
  }

  @Test
  void only_the_current_incarnation_of_an_active_node_can_purge_the_record_of_a_failed_node() {
    cluster.joining("n4").isRefused(new NodeForget(), n3, Refusal.NOT_IN_THIS_STATE);
    cluster.process("n1").isRefused(new NodeForget(), n3, Refusal.FENCED);
    n2.does(new NodeLeave());
    n2.isRefused(new NodeForget(), n3, Refusal.NOT_IN_THIS_STATE);
  }
}
