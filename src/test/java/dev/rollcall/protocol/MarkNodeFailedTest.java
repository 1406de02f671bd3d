package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;

class MarkNodeFailedTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");
  private final TestProcess n3 = cluster.member("n3");

  private void n2Suspects(TestProcess target) {
    cluster.fallsSilent(target);
    n2.does(new DetectFailure(), target);
  }

  @Test
  void a_suspected_member_is_marked_as_failed_and_removed_from_the_view() {
    n2Suspects(n3);
    long before = cluster.view().number();
    n2.does(new MarkNodeFailed(), n3);
    assertThat(n3.recordState()).isEqualTo(NodeState.FAILED);
    assertThat(cluster.view().number()).isEqualTo(before + 1);
    assertThat(cluster.view().members()).containsExactly(n1.id, n2.id);
    assertThat(n2.state.view()).isEqualTo(cluster.view());
    assertThat(cluster.registry().heartbeat(n3.id)).isEmpty();
    assertThat(cluster.electorate().active()).containsExactly(n1.id, n2.id);
    assertThat(cluster.primary().isHeldBy(n1.id)).isTrue();
  }

  @Test
  void a_failed_primary_loses_the_primary_role() {
    n2Suspects(n1);
    n2.does(new MarkNodeFailed(), n1);
    assertThat(cluster.primary().holder()).isEmpty();
    assertThat(cluster.primary().term()).isEqualTo(1);
    assertThat(n1.isPrimary()).isFalse();
    assertThat(n1.state.believesPrimary()).isTrue();
  }

  @Test
  void a_minority_cannot_mark_a_node_as_failed() {
    n2Suspects(n3);
    cluster.isolates(n2);
    n2.isRefused(new MarkNodeFailed(), n3, Refusal.NO_QUORUM);
  }

  @Test
  void nodes_can_be_marked_as_failed_one_by_one_until_a_single_survivor_remains() {
    n2Suspects(n3);
    n2.does(new MarkNodeFailed(), n3);
    cluster.fallsSilent(n1, n3);
    cluster.isolates(n2);
    n2.isRefused(new MarkNodeFailed(), n1, Refusal.NO_QUORUM);
    n2.does(new DetectFailure(), n1);
    n2.does(new MarkNodeFailed(), n1);
    n2.does(new ElectPrimary());
    assertThat(cluster.view().members()).containsExactly(n2.id);
  }

  @Test
  void a_joining_node_can_mark_others_as_failed_but_does_not_adopt_the_resulting_membership_view() {
    TestProcess n4 = cluster.joining("n4");
    cluster.fallsSilent(n1, n2, n3);
    for (TestProcess dead : List.of(n1, n2, n3)) {
      n4.does(new DetectFailure(), dead);
    }
    for (TestProcess dead : List.of(n1, n2, n3)) {
      n4.does(new MarkNodeFailed(), dead);
      assertThat(dead.recordState()).isEqualTo(NodeState.FAILED);
    }
    assertThat(n4.state.view()).isEqualTo(MembershipView.NONE);
    n4.does(new NodeJoinComplete());
    n4.does(new ElectPrimary());
    assertThat(cluster.view().members()).containsExactly(n4.id);
  }

  /** Node b votes against d, but is then marked as failed. Too few votes against d remain. */
  @Test
  void the_votes_of_a_failed_node_no_longer_count() {
    SteppedCluster careful = new SteppedCluster(MembershipConfig.DEFAULT.withVotes(2));
    TestProcess a = careful.member("a");
    TestProcess b = careful.member("b");
    TestProcess c = careful.member("c");
    TestProcess d = careful.member("d");
    careful.fallsSilent(d);
    a.does(new DetectFailure(), d);
    b.does(new DetectFailure(), d);
    assertThat(careful.electorate().doomed()).containsExactly(d.id);
    careful.fallsSilent(b, d);
    a.does(new DetectFailure(), b);
    c.does(new DetectFailure(), b);
    a.does(new MarkNodeFailed(), b);
    assertThat(careful.votersAgainst(d)).containsExactly(a.id);
    a.isRefused(new MarkNodeFailed(), d, Refusal.NOT_ENOUGH_VOTES);
  }

  @Test
  void a_stale_suspicion_causes_no_conflict_with_heartbeats_of_its_target() {
    n2Suspects(n1);
    n1.does(new SendHeartbeat());
    n2Suspects(n3);
    n2.during(() -> n1.does(new SendHeartbeat())).does(new MarkNodeFailed(), n3);
  }

  @Test
  void an_unsuspected_node_cannot_be_marked_as_failed() {
    n2.isRefused(new MarkNodeFailed(), n3, Refusal.NOT_ENOUGH_VOTES);
    n2.isRefused(new MarkNodeFailed(), cluster.process("n4"), Refusal.NOT_ENOUGH_VOTES);
  }

  @Test
  void a_late_heartbeat_prevents_a_suspected_node_from_being_marked_as_failed() {
    n2Suspects(n3);
    n3.does(new SendHeartbeat());
    n2.isRefused(new MarkNodeFailed(), n3, Refusal.NOT_ENOUGH_VOTES);
  }

  @Test
  void marking_a_node_as_failed_requires_the_configured_number_of_votes() {
    SteppedCluster careful = new SteppedCluster(MembershipConfig.DEFAULT.withVotes(2));
    TestProcess a = careful.member("a");
    TestProcess b = careful.member("b");
    TestProcess c = careful.member("c");
    careful.fallsSilent(c);
    a.does(new DetectFailure(), c);
    a.isRefused(new MarkNodeFailed(), c, Refusal.NOT_ENOUGH_VOTES);
    b.does(new DetectFailure(), c);
    a.does(new MarkNodeFailed(), c);
  }

  @Test
  void a_node_that_dies_while_joining_or_leaving_ends_in_the_left_state_instead_of_the_failed_state() {
    TestProcess n4 = cluster.joining("n4");
    n2Suspects(n4);
    long before = cluster.view().number();
    n2.does(new MarkNodeFailed(), n4);
    assertThat(n4.recordState()).isEqualTo(NodeState.LEFT);
    assertThat(cluster.view().number()).isEqualTo(before);

    n3.does(new NodeLeave());
    cluster.fallsSilent(n3, n4);
    n2.does(new DetectFailure(), n3);
    n2.does(new MarkNodeFailed(), n3);
    assertThat(n3.recordState()).isEqualTo(NodeState.LEFT);
    assertThat(cluster.view().number()).isEqualTo(before + 1);
  }

  @Test
  void a_node_is_marked_as_failed_only_once() {
    n2Suspects(n3);
    n2.does(new MarkNodeFailed(), n3);
    n1.isRefused(new MarkNodeFailed(), n3, Refusal.NOT_ENOUGH_VOTES);
  }

  @Test
  void only_a_voter_with_a_valid_lease_can_mark_others_as_failed() {
    n2Suspects(n3);
    cluster.process("n1").isRefused(new MarkNodeFailed(), n3, Refusal.FENCED);
    cluster.advance(cluster.config.leaseDuration());
    n2.isRefused(new MarkNodeFailed(), n3, Refusal.NO_LIVE_LEASE);
    n2.does(new NodeLeave());
    n2.isRefused(new MarkNodeFailed(), n3, Refusal.NOT_IN_THIS_STATE);
  }

  @Test
  void marking_a_node_as_failed_does_not_conflict_with_heartbeats_of_other_nodes() {
    n2Suspects(n3);
    n2.during(() -> n1.does(new SendHeartbeat())).does(new MarkNodeFailed(), n3);
  }
}
