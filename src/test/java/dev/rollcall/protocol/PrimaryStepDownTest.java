package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Refusal;
import dev.rollcall.store.scripted.Fault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrimaryStepDownTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");
  private final TestProcess n3 = cluster.member("n3");

  @Test
  void a_primary_in_a_minority_steps_down_without_changing_the_term() {
    cluster.isolates(n1);
    n1.does(new PrimaryStepDown());
    assertThat(n1.isPrimary()).isFalse();
    assertThat(n1.state.primaryTerm()).isZero();
    assertThat(cluster.primary().holder()).isEmpty();
    assertThat(cluster.primary().term()).isEqualTo(1);
    assertThat(n1.hasLiveLease()).isTrue();
  }

  @Test
  void a_primary_that_reaches_a_majority_keeps_its_role() {
    cluster.partitions(n1, n2);
    n1.isRefused(new PrimaryStepDown(), Refusal.HAS_QUORUM);
  }

  @Test
  void a_primary_keeps_its_role_if_a_partition_splits_the_cluster_into_equal_halves() {
    TestProcess n4 = cluster.member("n4");
    for (TestProcess near : List.of(n1, n2)) {
      cluster.partitions(near, n3);
      cluster.partitions(near, n4);
    }
    n1.isRefused(new PrimaryStepDown(), Refusal.HAS_QUORUM);
    n1.does(new NodeLeave());
    assertThat(cluster.primary().holder()).isEmpty();
    n3.does(new ElectPrimary());
  }

  @Test
  void a_primary_keeps_its_role_if_the_unreachable_nodes_have_enough_failure_votes_against_them() {
    cluster.isolates(n1);
    cluster.fallsSilent(n2, n3);
    n1.does(new DetectFailure(), n2);
    n1.does(new DetectFailure(), n3);
    n1.isRefused(new PrimaryStepDown(), Refusal.HAS_QUORUM);
  }

  @Test
  void only_the_primary_can_step_down() {
    cluster.isolates(n2);
    n2.isRefused(new PrimaryStepDown(), Refusal.NOT_PRIMARY);
    cluster.process("n1").isRefused(new PrimaryStepDown(), Refusal.FENCED);
  }

  @Test
  void a_primary_without_store_access_keeps_its_role_until_its_lease_expires() {
    cluster.advance(cluster.config.leaseDuration().minus(Duration.ofNanos(1)));
    n1.withFault(Fault.UNAVAILABLE).isRefused(new PrimaryStepDown(), Refusal.LEASE_STILL_LIVE);
    assertThat(n1.isPrimary()).isTrue();
    cluster.advance(Duration.ofNanos(1));
    assertThat(n1.isPrimary()).isFalse();
    n1.withFault(Fault.UNAVAILABLE).does(new PrimaryStepDown());
    assertThat(n1.state.believesPrimary()).isFalse();
    assertThat(cluster.primary().isHeldBy(n1.id)).isTrue();
  }

  @Test
  void a_suspended_primary_without_store_access_steps_down_when_its_lease_expires_by_the_wall_clock() {
    cluster.isSuspendedFor(cluster.config.leaseDuration().minusMillis(1));
    n1.withFault(Fault.UNAVAILABLE).isRefused(new PrimaryStepDown(), Refusal.LEASE_STILL_LIVE);
    cluster.isSuspendedFor(Duration.ofMillis(1));
    assertThat(n1.isPrimary()).isFalse();
    n1.withFault(Fault.UNAVAILABLE).does(new PrimaryStepDown());
  }

  @Test
  void stepping_down_is_refused_after_another_primary_was_elected() {
    cluster.fallsSilent(n1);
    n2.does(new DetectFailure(), n1);
    n2.does(new ElectPrimary());
    cluster.isolates(n1);
    n1.isRefused(new PrimaryStepDown(), Refusal.NOT_PRIMARY);
    assertThat(cluster.primary().isHeldBy(n2.id)).isTrue();
  }

  @Test
  void a_primary_drops_its_role_if_stepping_down_has_an_unknown_outcome() {
    cluster.isolates(n1);
    n1.withFault(Fault.UNKNOWN_COMMITTED).tries(new PrimaryStepDown());
    n2.does(new ElectPrimary());
    assertThat(n2.isPrimary()).isTrue();
    assertThat(n1.isPrimary()).isFalse();
  }

  @Test
  void the_next_heartbeat_clears_the_primary_record_if_stepping_down_did_not_commit() {
    cluster.isolates(n1);
    n1.withFault(Fault.UNKNOWN_NOT_COMMITTED).tries(new PrimaryStepDown());
    n2.isRefused(new ElectPrimary(), Refusal.PRIMARY_EXISTS);
    n1.does(new SendHeartbeat());
    n2.does(new ElectPrimary());
  }

  @Test
  void stepping_down_does_not_conflict_with_heartbeats() {
    cluster.isolates(n1);
    n1.during(() -> n3.does(new SendHeartbeat())).does(new PrimaryStepDown());
  }
}
