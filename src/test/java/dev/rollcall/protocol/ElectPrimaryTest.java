package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import org.junit.jupiter.api.Test;

class ElectPrimaryTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");
  private final TestProcess n3 = cluster.member("n3");

  @Test
  void theVacantOfficeIsTakenInTheNextTerm() {
    n1.does(new NodeLeave());
    n2.does(new ElectPrimary());
    assertThat(n2.isPrimary()).isTrue();
    assertThat(n2.state.primaryTerm()).isEqualTo(2).isEqualTo(cluster.primary().term());
    assertThat(cluster.primary().info().orElseThrow().node()).isEqualTo(n2.id);
    assertThat(cluster.primary().info().orElseThrow().incarnation()).isEqualTo(n2.state.incarnation());
  }

  @Test
  void whereThereIsAPrimaryNobodyIsElectedNotEvenItself() {
    n2.isRefused(new ElectPrimary(), Refusal.PRIMARY_EXISTS);
    n1.isRefused(new ElectPrimary(), Refusal.PRIMARY_EXISTS);
  }

  @Test
  void aMinorityMayNotElectAPrimary() {
    n1.does(new NodeLeave());
    cluster.isolates(n2);
    n2.isRefused(new ElectPrimary(), Refusal.NO_QUORUM);
    n3.isRefused(new ElectPrimary(), Refusal.NO_QUORUM);
  }

  @Test
  void ofTwoThatAreElectedAtOnceOneConflicts() {
    n1.does(new NodeLeave());
    n2.during(() -> n3.does(new ElectPrimary())).conflicts(new ElectPrimary(), null);
    assertThat(n2.isPrimary()).isFalse();
    assertThat(n3.isPrimary()).isTrue();
    assertThat(cluster.primary().term()).isEqualTo(2);
  }

  @Test
  void aNodeFailedWhileItIsElectedConflicts() {
    cluster.fallsSilent(n3);
    n2.does(new DetectFailure(), n3);
    n1.does(new NodeLeave());
    n3.does(new SyncViews());
    // Too late for n3 to be heard by its suspecters, yet with a lease of its own by its clock.
    n3.state = n3.state.withLease(Lease.from(cluster.reading(), cluster.config.leaseDuration()));
    n3.during(() -> n2.does(new MarkNodeFailed(), n3)).conflicts(new ElectPrimary(), null);
  }

  @Test
  void aNodeWhoseLeaseIsOverMayNotBeElected() {
    n1.does(new NodeLeave());
    cluster.passes(cluster.config.leaseDuration());
    n2.isRefused(new ElectPrimary(), Refusal.NO_LIVE_LEASE);
  }

  @Test
  void onlyAnActiveNodeOfThisIncarnationIsElected() {
    n1.does(new NodeLeave());
    n1.isRefused(new ElectPrimary(), Refusal.NOT_IN_THIS_STATE);
    cluster.joining("n4").isRefused(new ElectPrimary(), Refusal.NOT_IN_THIS_STATE);
    cluster.process("n2").isRefused(new ElectPrimary(), Refusal.FENCED);
  }

  @Test
  void heartbeatsOfOthersDoNotHinderAnElection() {
    n1.does(new NodeLeave());
    n2.during(() -> n3.does(new SendHeartbeat())).does(new ElectPrimary());
  }

  /** After that, n1 is doomed if a single vote is enough. */
  private void n2SuspectsThePrimary() {
    cluster.fallsSilent(n1);
    n2.does(new DetectFailure(), n1);
  }

  @Test
  void when_enough_nodes_suspect_the_primary_then_another_is_elected_and_the_former_one_stays_a_member() {
    n2SuspectsThePrimary();
    long view = cluster.view().number();
    n3.does(new ElectPrimary());
    assertThat(n3.isPrimary()).isTrue();
    assertThat(n3.state.primaryTerm()).isEqualTo(2).isEqualTo(cluster.primary().term());
    assertThat(cluster.primary().isHeldBy(n3.id)).isTrue();
    assertThat(n1.isPrimary()).isFalse();
    assertThat(n1.recordState()).isEqualTo(NodeState.ACTIVE);
    assertThat(cluster.view().number()).isEqualTo(view);
  }

  @Test
  void when_a_primary_is_silent_but_not_suspected_then_no_other_is_elected() {
    cluster.fallsSilent(n1);
    assertThat(n2.seesSilent(n1)).isTrue();
    n2.isRefused(new ElectPrimary(), Refusal.PRIMARY_EXISTS);
  }

  @Test
  void when_too_few_nodes_suspect_the_primary_then_no_other_is_elected() {
    SteppedCluster careful = new SteppedCluster(MembershipConfig.DEFAULT.withVotes(2));
    TestProcess primary = careful.member("n1");
    TestProcess one = careful.member("n2");
    TestProcess other = careful.member("n3");
    careful.fallsSilent(primary);
    one.does(new DetectFailure(), primary);
    one.isRefused(new ElectPrimary(), Refusal.PRIMARY_EXISTS);
    other.does(new DetectFailure(), primary);
    one.does(new ElectPrimary());
  }

  /** It would go on to claim the office, because its heartbeats do not tell it that it was lost. */
  @Test
  void when_the_primary_is_of_an_earlier_release_then_another_is_elected_only_after_it_was_failed() {
    cluster.isOfAnEarlierRelease(n1);
    n2SuspectsThePrimary();
    n2.isRefused(new ElectPrimary(), Refusal.PRIMARY_EXISTS);
    n2.does(new MarkNodeFailed(), n1);
    n2.does(new ElectPrimary());
  }

  @Test
  void when_other_members_are_of_an_earlier_release_then_the_office_passes_with_the_lease_all_the_same() {
    cluster.isOfAnEarlierRelease(n3);
    n2SuspectsThePrimary();
    n2.does(new ElectPrimary());
  }

  @Test
  void when_a_suspected_primary_sends_a_heartbeat_then_it_stays_in_office() {
    n2SuspectsThePrimary();
    n1.does(new SendHeartbeat());
    n2.isRefused(new ElectPrimary(), Refusal.PRIMARY_EXISTS);
    assertThat(n1.isPrimary()).isTrue();
  }

  @Test
  void when_a_suspected_primary_sends_a_heartbeat_during_an_election_then_the_election_conflicts() {
    n2SuspectsThePrimary();
    n2.during(() -> n1.does(new SendHeartbeat())).conflicts(new ElectPrimary(), null);
    assertThat(n1.isPrimary()).isTrue();
    assertThat(n2.isPrimary()).isFalse();
  }

  @Test
  void when_another_is_elected_during_a_heartbeat_of_the_suspected_primary_then_the_heartbeat_conflicts() {
    n2SuspectsThePrimary();
    n1.during(() -> n2.does(new ElectPrimary())).conflicts(new SendHeartbeat(), null);
    assertThat(n1.isPrimary()).isFalse();
    n1.does(new SendHeartbeat());
    assertThat(n1.isPrimary()).isFalse();
    assertThat(n2.isPrimary()).isTrue();
  }
}
