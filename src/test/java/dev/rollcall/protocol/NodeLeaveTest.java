package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.store.scripted.Fault;
import org.junit.jupiter.api.Test;

class NodeLeaveTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");

  @Test
  void a_leaving_node_stays_in_the_view_but_no_longer_votes() {
    n2.polls();
    n2.does(new NodeLeave());
    assertThat(n2.recordState()).isEqualTo(NodeState.LEAVING);
    assertThat(cluster.view().members()).containsExactly(n1.id, n2.id);
    assertThat(cluster.electorate().active()).containsExactly(n1.id);
    assertThat(n2.state.history()).isSameAs(HeartbeatHistory.NONE);
    assertThat(n2.hasLiveLease()).isTrue();
  }

  @Test
  void a_leaving_primary_resigns_without_changing_the_term() {
    n1.does(new NodeLeave());
    assertThat(n1.isPrimary()).isFalse();
    assertThat(cluster.primary().holder()).isEmpty();
    assertThat(cluster.primary().term()).isEqualTo(1);
    n2.does(new ElectPrimary());
    assertThat(cluster.primary().term()).isEqualTo(2);
  }

  @Test
  void a_joining_node_leaves_immediately_and_resets_its_state() {
    TestProcess n3 = cluster.joining("n3");
    long viewNumber = cluster.view().number();
    n3.does(new NodeLeave());
    assertThat(n3.recordState()).isEqualTo(NodeState.LEFT);
    assertThat(cluster.registry().heartbeat(n3.id)).isEmpty();
    assertThat(n3.state).isEqualTo(ProcessState.NEW);
    assertThat(cluster.view().number()).isEqualTo(viewNumber);
  }

  @Test
  void the_votes_of_a_leaving_node_no_longer_count() {
    TestProcess n3 = cluster.member("n3");
    cluster.fallsSilent(n3);
    n2.does(new DetectFailure(), n3);
    assertThat(cluster.votersAgainst(n3)).containsExactly(n2.id);
    n2.does(new NodeLeave());
    assertThat(cluster.votersAgainst(n3)).isEmpty();
    n1.isRefused(new MarkNodeFailed(), n3, Refusal.NOT_ENOUGH_VOTES);
  }

  @Test
  void only_the_current_incarnation_of_a_joining_or_active_node_can_leave() {
    n2.does(new NodeLeave());
    n2.isRefused(new NodeLeave(), Refusal.NOT_IN_THIS_STATE);
    cluster.process("n1").isRefused(new NodeLeave(), Refusal.FENCED);
  }

  @Test
  void a_primary_drops_its_role_if_its_leave_has_an_unknown_outcome() {
    n1.withFault(Fault.UNKNOWN_COMMITTED).tries(new NodeLeave());
    n2.does(new ElectPrimary());
    assertThat(n2.isPrimary()).isTrue();
    assertThat(n1.isPrimary()).isFalse();
  }
}
