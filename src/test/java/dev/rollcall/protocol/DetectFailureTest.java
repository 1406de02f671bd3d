package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Refusal;
import org.junit.jupiter.api.Test;

class DetectFailureTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");
  private final TestProcess n3 = cluster.member("n3");

  @Test
  void casting_a_failure_vote_records_the_voter_and_changes_nothing_else() {
    cluster.fallsSilent(n3);
    ProcessState before = n1.state;
    n1.does(new DetectFailure(), n3);
    assertThat(cluster.votersAgainst(n3)).containsExactly(n1.id);
    assertThat(n1.state).isEqualTo(before);
    assertThat(cluster.electorate().active()).contains(n3.id);
  }

  @Test
  void suspecting_a_node_twice_counts_as_one_vote() {
    cluster.fallsSilent(n3);
    n1.does(new DetectFailure(), n3);
    n1.does(new DetectFailure(), n3);
    assertThat(cluster.votersAgainst(n3)).hasSize(1);
  }

  @Test
  void a_node_that_was_never_monitored_cannot_be_suspected() {
    n1.isRefused(new DetectFailure(), n3, Refusal.NOT_SILENT);
  }

  @Test
  void a_node_that_just_sent_a_heartbeat_cannot_be_suspected() {
    cluster.fallsSilent(n3);
    n3.does(new SendHeartbeat());
    n1.isRefused(new DetectFailure(), n3, Refusal.NOT_SILENT);
  }

  @Test
  void a_late_heartbeat_invalidates_a_failure_vote() {
    cluster.fallsSilent(n3);
    n1.does(new DetectFailure(), n3);
    n3.does(new SendHeartbeat());
    assertThat(cluster.votersAgainst(n3)).isEmpty();
  }

  @Test
  void a_node_with_an_expired_lease_cannot_vote() {
    cluster.fallsSilent(n3);
    cluster.advance(cluster.config.leaseDuration());
    n1.isRefused(new DetectFailure(), n3, Refusal.NO_LIVE_LEASE);
  }

  @Test
  void only_active_and_joining_nodes_can_vote() {
    TestProcess n4 = cluster.joining("n4");
    cluster.fallsSilent(n3);
    n4.does(new DetectFailure(), n3);
    assertThat(cluster.votersAgainst(n3)).containsExactly(n4.id);
    n1.does(new NodeLeave());
    n1.isRefused(new DetectFailure(), n3, Refusal.NOT_IN_THIS_STATE);
    cluster.process("n2").isRefused(new DetectFailure(), n3, Refusal.FENCED);
  }

  @Test
  void the_vote_of_a_joining_node_stays_valid_until_the_node_leaves() {
    TestProcess n4 = cluster.joining("n4");
    cluster.fallsSilent(n3);
    n4.does(new DetectFailure(), n3);
    n4.does(new NodeJoinComplete());
    assertThat(cluster.votersAgainst(n3)).containsExactly(n4.id);
    n4.does(new NodeLeave());
    assertThat(cluster.votersAgainst(n3)).isEmpty();
  }

  @Test
  void a_node_that_left_cannot_be_suspected() {
    cluster.fallsSilent(n3);
    n3.does(new NodeLeave());
    n3.does(new NodeLeaveComplete());
    n1.isRefused(new DetectFailure(), n3, Refusal.NOT_SILENT);
  }

  @Test
  void the_vote_of_an_earlier_incarnation_does_not_count() {
    TestProcess restarted = cluster.process("n1");
    cluster.fallsSilent(n3);
    n1.does(new DetectFailure(), n3);
    cluster.fallsSilent(n1, n3);
    restarted.does(new TakeOver());
    assertThat(cluster.votersAgainst(n3)).isEmpty();
    restarted.does(new NodeRecover());
    restarted.does(new NodeJoin());
    restarted.does(new NodeJoinComplete());
    assertThat(cluster.votersAgainst(n3)).isEmpty();
  }

  @Test
  void a_failure_vote_does_not_conflict_with_heartbeats_of_other_nodes() {
    cluster.fallsSilent(n3);
    n1.during(() -> n2.does(new SendHeartbeat())).does(new DetectFailure(), n3);
  }
}
