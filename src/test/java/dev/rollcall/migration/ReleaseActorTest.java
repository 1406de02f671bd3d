package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MigrationCandidate;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReleaseActorTest {
  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final SteppedHost n3 = cluster.member("n3");

  @BeforeEach
  void activateOnN3() {
    n3.activates(A);
  }

  @AfterEach
  void assertStoreIsConsistent() {
    cluster.assertConsistent();
  }

  @Test
  void a_released_actor_keeps_its_epoch_and_awaits_migration() {
    n3.releases(A);
    assertThat(cluster.placement(A)).isEqualTo(new PlacementRecord(1, Optional.of(n3.actorHost().released())));
    PlacementBatch due = new Migration(n1.process.context, 10).read(n1.process.state).batch();
    assertThat(due.candidates()).containsExactly(new MigrationCandidate(A, n3.actorHost().released()));
    assertThat(due.loads().get(n3.id).actors()).isZero();
  }

  @Test
  void a_released_actor_cannot_be_activated_until_it_is_migrated() {
    n3.releases(A);
    n3.mayNotActivate(A, Refusal.PLACED_ELSEWHERE);
    n1.mayNotActivate(A, Refusal.PLACED_ELSEWHERE);
    n3.mayNotDeactivate(A, Refusal.NOT_PLACED_HERE);
    n1.migrates(A, n2);
    n2.activates(A);
    assertThat(n2.epoch(A)).isEqualTo(2);
  }

  @Test
  void a_released_actor_can_be_migrated_back_to_the_same_node() {
    n3.releases(A);
    n1.migrates(A, n3);
    assertThat(cluster.arrivals(n3)).containsExactly(A);
    n3.activates(A);
    n3.releases(A);
    assertThat(cluster.placement(A).epoch()).isEqualTo(2);
  }

  @Test
  void a_released_actor_is_not_migrated_twice_when_its_node_later_leaves_or_fails() {
    n3.releases(A);
    n3.process.does(new NodeLeave());
    assertThat(cluster.placements().load(n3.actorHost())).isZero();
    n1.migrates(A, n2);
    n1.mayNotMigrate(A, n2.id, Refusal.NOT_DUE);
    n2.activates(A);
    n2.releases(A);
    cluster.fails(n2, n1);
    n1.migrates(A, n1);
    n1.mayNotMigrate(A, n1.id, Refusal.NOT_DUE);
  }

  @Test
  void only_the_host_can_release_an_actor() {
    n1.mayNotRelease(A, Refusal.NOT_PLACED_HERE);
    n1.mayNotRelease(ActorCluster.B, Refusal.NOT_PLACED_HERE);
    new SteppedHost(cluster, cluster.cluster.process("n3")).mayNotRelease(A, Refusal.NOT_IN_THIS_STATE);
  }

  @Test
  void a_failed_node_cannot_release_an_actor() {
    cluster.fails(n3, n2);
    n3.mayNotRelease(A, Refusal.NOT_IN_THIS_STATE);
  }

  @Test
  void retrying_an_actor_release_that_already_committed_succeeds_and_changes_nothing() {
    assertThat(n3.withFault(Fault.UNKNOWN_COMMITTED).triesToRelease(A)).isInstanceOf(ActorOutcome.OutcomeUnknown.class);
    MemorySnapshot once = cluster.contents();
    n3.releases(A);
    assertThat(cluster.contents()).isEqualTo(once);
  }

  @Test
  void an_actor_release_that_did_not_commit_takes_effect_when_it_is_retried() {
    n3.withFault(Fault.UNKNOWN_NOT_COMMITTED).triesToRelease(A);
    assertThat(n3.holds(A)).isTrue();
    n3.releases(A);
    n1.migrates(A, n2);
  }

  @Test
  void retrying_an_actor_release_does_not_affect_a_newer_placement_of_the_actor() {
    n3.withFault(Fault.UNKNOWN_COMMITTED).triesToRelease(A);
    n1.migrates(A, n3);
    n3.mayNotRelease(A, Refusal.NOT_PLACED_HERE);
    n3.activates(A);
    assertThat(n3.epoch(A)).isEqualTo(2);
  }

  @Test
  void a_refused_attempt_to_release_an_actor_leaves_its_placement_unchanged() {
    n3.withFault(Fault.CONFLICT).mayNotRelease(A, Refusal.CONFLICT);
    n3.withFault(Fault.UNAVAILABLE).mayNotRelease(A, Refusal.STORE_UNAVAILABLE);
    assertThat(n3.holds(A)).isTrue();
  }

  @Test
  void the_incarnation_number_reserved_for_released_actors_is_never_assigned_to_a_process() {
    assertThat(n1.actorHost().isReleased()).as("the first process of the cluster").isFalse();
    assertThat(n1.actorHost().released().isReleased()).isTrue();
  }
}
