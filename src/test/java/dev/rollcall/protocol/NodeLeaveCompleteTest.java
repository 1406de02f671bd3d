package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import org.junit.jupiter.api.Test;

class NodeLeaveCompleteTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");

  @Test
  void completing_a_leave_deletes_the_node_record_and_its_heartbeat_and_the_failure_votes_against_it() {
    cluster.fallsSilent(n2);
    n1.does(new DetectFailure(), n2);
    n2.does(new NodeLeave());
    long before = cluster.view().number();
    n2.does(new NodeLeaveComplete());
    assertThat(n2.recordState()).isEqualTo(NodeState.LEFT);
    assertThat(cluster.registry().heartbeat(n2.id)).isEmpty();
    assertThat(cluster.votersAgainst(n2)).isEmpty();
    assertThat(cluster.view().number()).isEqualTo(before + 1);
    assertThat(cluster.view().members()).containsExactly(n1.id);
    assertThat(n2.state).isEqualTo(ProcessState.NEW);
  }

  @Test
  void completing_a_leave_needs_no_quorum() {
    n2.does(new NodeLeave());
    cluster.isolates(n2);
    n2.does(new NodeLeaveComplete());
  }

  @Test
  void only_a_leaving_node_can_complete_a_leave() {
    n2.isRefused(new NodeLeaveComplete(), Refusal.NOT_IN_THIS_STATE);
    cluster.joining("n3").isRefused(new NodeLeaveComplete(), Refusal.NOT_IN_THIS_STATE);
  }

  @Test
  void a_node_marked_as_failed_while_draining_is_fenced() {
    n2.does(new NodeLeave());
    cluster.fallsSilent(n2);
    n1.does(new DetectFailure(), n2);
    n1.does(new MarkNodeFailed(), n2);
    n2.isRefused(new NodeLeaveComplete(), Refusal.FENCED);
  }

  @Test
  void a_node_that_left_can_rejoin() {
    n2.does(new NodeLeave());
    n2.does(new NodeLeaveComplete());
    n2.does(new NodeJoin());
    assertThat(n2.recordState()).isEqualTo(NodeState.JOINING);
  }
}
