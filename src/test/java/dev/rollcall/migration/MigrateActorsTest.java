package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static dev.rollcall.migration.ActorCluster.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.ElectPrimary;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MigrateActorsTest {
  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final SteppedHost n3 = cluster.member("n3");
  private final SteppedHost n4 = cluster.member("n4");

  @BeforeEach
  void n4HostsThree() {
    n4.activates(A, B, C);
  }

  @AfterEach
  void assertStoreIsConsistent() {
    cluster.assertConsistent();
  }

  @Test
  void the_actors_of_a_failed_node_can_be_migrated() {
    cluster.fails(n4, n2);
    Map<ActorId, NodeId> moves = Map.of(A, n1.id, B, n2.id, C, n2.id);
    assertThat(n1.triesToMigrate(moves)).isEqualTo(new ActorOutcome.Performed(new TreeMap<>(Map.of(
        A, new PlacementRecord(2, Optional.of(n1.actorHost())), B, new PlacementRecord(2, Optional.of(n2.actorHost())),
        C, new PlacementRecord(2, Optional.of(n2.actorHost()))))));
    assertThat(cluster.arrivals(n1)).containsExactly(A);
    assertThat(cluster.arrivals(n2)).containsExactly(B, C);
    assertThat(cluster.placements().loads()).containsEntry(n4.actorHost(), 0L).containsEntry(n2.actorHost(), 2L);
  }

  @Test
  void the_actors_of_a_leaving_node_can_be_migrated() {
    n4.leaves();
    n1.migrates(A, n3);
    n3.activates(A);
    assertThat(n3.epoch(A)).isEqualTo(2);
  }

  @Test
  void actors_can_be_migrated_to_a_new_incarnation_of_the_same_node() {
    cluster.fails(n4, n2);
    n4.recoversAndRejoins();
    n1.migrates(A, n4);
    n4.activates(A);
    assertThat(cluster.placement(A)).isEqualTo(new PlacementRecord(2, Optional.of(n4.actorHost())));
  }

  @Test
  void an_actor_is_migrated_again_if_its_new_host_fails_before_activating_it() {
    cluster.fails(n4, n2);
    n1.migrates(A, n3);
    n4.recoversAndRejoins();
    cluster.fails(n3, n2);
    n1.migrates(A, n2);
    assertThat(cluster.arrivals(n3)).isEmpty();
    n2.activates(A);
    assertThat(n2.epoch(A)).isEqualTo(3);
  }

  @Test
  void a_batch_is_refused_if_any_actor_is_not_due_for_migration() {
    n1.mayNotMigrate(A, n2.id, Refusal.NOT_DUE);
    n1.mayNotMigrate(ActorId.of("unknown"), n2.id, Refusal.NOT_DUE);
    n2.activates(ActorId.of("live"));
    cluster.fails(n4, n2);
    MemorySnapshot before = cluster.contents();
    assertThat(n1.triesToMigrate(SteppedHost.moves(n3, A, B, ActorId.of("live"))))
        .isEqualTo(new ActorOutcome.Refused(Refusal.NOT_DUE));
    assertThat(cluster.contents()).isEqualTo(before);
  }

  @Test
  void a_repeated_migration_is_refused() {
    cluster.fails(n4, n2);
    n1.migrates(A, n2);
    n1.mayNotMigrate(A, n3.id, Refusal.NOT_DUE);
  }

  @Test
  void only_active_nodes_get_actors() {
    cluster.fails(n4, n2);
    n1.mayNotMigrate(A, n4.id, Refusal.TARGET_NOT_ACTIVE);
    n1.mayNotMigrate(A, NodeId.of("unknown"), Refusal.TARGET_NOT_ACTIVE);
    n3.process.does(new NodeLeave());
    n1.mayNotMigrate(A, n3.id, Refusal.TARGET_NOT_ACTIVE);
  }

  @Test
  void only_the_primary_can_migrate_actors() {
    cluster.fails(n4, n2);
    n2.mayNotMigrate(A, n2.id, Refusal.NOT_PRIMARY);
  }

  @Test
  void migration_requires_a_lease_and_a_quorum() {
    cluster.fails(n4, n2);
    cluster.cluster.isolates(n1.process);
    n1.mayNotMigrate(A, n2.id, Refusal.NO_QUORUM);
    cluster.cluster.advance(cluster.cluster.config.leaseDuration());
    n1.mayNotMigrate(A, n2.id, Refusal.NO_LIVE_LEASE);
  }

  @Test
  void a_former_primary_cannot_migrate_actors() {
    cluster.fails(n4, n2);
    n4.recoversAndRejoins();
    cluster.fails(n1, n2);
    n3.process.does(new ElectPrimary());
    n1.mayNotMigrate(A, n2.id, Refusal.NOT_PRIMARY);
    n3.migrates(A, n2);
    new SteppedHost(cluster, cluster.cluster.process("n1")).mayNotMigrate(B, n2.id, Refusal.NOT_PRIMARY);
  }

  /** The migration must not rely on the guard that keeps a leaving member from deactivating an actor. */
  @Test
  void migration_conflicts_with_a_concurrent_deactivation() {
    DeactivateActor unguarded = GuardedAction.without(new DeactivateActor(), "placed");
    n4.process.does(new NodeLeave());
    n1.during(() -> unguarded.perform(n4.process.context, n4.process.state, A, n4.epoch(A)));
    assertThat(n1.triesToMigrate(SteppedHost.moves(n3, A, B))).isEqualTo(new ActorOutcome.Refused(Refusal.CONFLICT));
    n1.mayNotMigrate(A, n3.id, Refusal.NOT_DUE);
    n1.migrates(B, n3);
  }

  @Test
  void the_placements_show_whether_a_migration_with_an_unknown_outcome_committed() {
    cluster.fails(n4, n2);
    ActorOutcome lost = n1.withFault(Fault.UNKNOWN_NOT_COMMITTED).triesToMigrate(SteppedHost.moves(n3, A));
    PlacementRecord expected = new PlacementRecord(2, Optional.of(n3.actorHost()));
    assertThat(lost).isEqualTo(new ActorOutcome.OutcomeUnknown(new TreeMap<>(Map.of(A, expected))));
    assertThat(cluster.placement(A).epoch()).isEqualTo(1);
    ActorOutcome applied = n1.withFault(Fault.UNKNOWN_COMMITTED).triesToMigrate(SteppedHost.moves(n3, A));
    assertThat(applied).isEqualTo(lost);
    assertThat(cluster.placement(A)).isEqualTo(expected);
  }

  @Test
  void a_migration_changes_nothing_if_an_outage_interrupts_any_of_its_store_calls() {
    cluster.fails(n4, n2);
    MemorySnapshot before = cluster.contents();
    for (int call = 0; n1.withFault(Fault.unavailableAt(call))
        .triesToMigrate(SteppedHost.moves(n3, A, B)) instanceof ActorOutcome.Refused refused; call++) {
      assertThat(refused.reason()).isEqualTo(Refusal.STORE_UNAVAILABLE);
      assertThat(cluster.contents()).isEqualTo(before);
    }
    assertThat(cluster.placement(B).epoch()).isEqualTo(2);
  }

  @Test
  void migration_rejects_empty_and_oversized_batches() {
    Map<ActorId, NodeId> many = new TreeMap<>();
    for (int i = 0; i <= MigrateActors.MAX_ACTORS; i++) {
      many.put(ActorId.of("many" + i), n1.id);
    }
    assertThatThrownBy(() -> n1.triesToMigrate(many)).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("1 to 250 actors, not 251");
    assertThatThrownBy(() -> n1.triesToMigrate(Map.of())).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("not 0");
  }
}
