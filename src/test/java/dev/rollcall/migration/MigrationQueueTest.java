package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static dev.rollcall.migration.ActorCluster.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Placement;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.ElectPrimary;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MigrationQueueTest {
  private static final ActorId D = ActorId.of("d");
  private static final ActorId E = ActorId.of("e");

  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final SteppedHost n3 = cluster.member("n3");
  private final SteppedHost n4 = cluster.member("n4");

  @AfterEach
  void assertStoreIsConsistent() {
    cluster.assertConsistent();
  }

  private static Migration queue(SteppedHost primary, int batch) {
    return queue(primary, new LeastLoaded(), batch);
  }

  private static Migration queue(SteppedHost primary, PlacementStrategy strategy, int batch) {
    return new Migration(primary.process.context, strategy, batch);
  }

  private void n4FailsWith(ActorId... actors) {
    n4.activates(actors);
    cluster.fails(n4, n2);
  }

  private Set<ActorId> at(SteppedHost host) {
    return Set.copyOf(cluster.placements().placedAt(host.actorHost(), null, 0));
  }

  @Test
  void the_migration_queue_writes_nothing_if_no_actor_needs_migration() {
    n4.activates(A);
    MemorySnapshot before = cluster.contents();
    Migration.Progress progress = queue(n1, 10).step(n1.process.state);
    assertThat(progress.due().isNone()).isTrue();
    assertThat(progress.refusal()).isEmpty();
    assertThat(progress.isDone()).isTrue();
    assertThat(cluster.contents()).isEqualTo(before);
  }

  @Test
  void actors_move_in_batches_to_the_least_loaded_nodes() {
    n1.activates(ActorId.of("busy1"), ActorId.of("busy2"));
    n4FailsWith(A, B, C, D, E);
    Migration queue = queue(n1, 2);
    Migration.Progress first = queue.step(n1.process.state);
    assertThat(first.moved())
        .isEqualTo(Map.of(A, new Placement(n2.actorHost(), 2), B, new Placement(n3.actorHost(), 2)));
    assertThat(first.left()).isEqualTo(3);
    assertThat(queue.step(n1.process.state).left()).isEqualTo(1);
    Migration.Progress last = queue.step(n1.process.state);
    assertThat(last.moved()).hasSize(1);
    assertThat(last.isDone()).isTrue();
    assertThat(at(n1)).hasSize(3).contains(E);
    assertThat(at(n2)).isEqualTo(Set.of(A, C));
    assertThat(at(n3)).isEqualTo(Set.of(B, D));
  }

  @Test
  void a_batch_can_span_several_failed_hosts() {
    n3.activates(A, B);
    n4FailsWith(C, D);
    cluster.fails(n3, n2);
    assertThat(queue(n1, 3).step(n1.process.state).due().batch().candidates())
        .containsExactly(new MigrationCandidate(A, n3.actorHost()), new MigrationCandidate(B, n3.actorHost()),
            new MigrationCandidate(C, n4.actorHost()));
  }

  @Test
  void a_new_primary_continues_an_interrupted_migration() {
    n4FailsWith(A, B, C);
    Migration interrupted = queue(n1, (candidates, loads) -> Map.of(candidates.get(0).actor(), n2.id), 1);
    interrupted.step(n1.process.state);
    n4.recoversAndRejoins();
    cluster.fails(n1, n2);
    n3.process.does(new ElectPrimary());
    Migration successor = queue(n3, 10);
    assertThat(successor.step(n3.process.state).isDone()).isTrue();
    assertThat(cluster.placement(A).epoch()).isEqualTo(2);
    assertThat(interrupted.step(n1.process.state).refusal()).isEmpty();
    n4.activates(D);
    n4.leaves();
    Migration.Progress stale = interrupted.step(n1.process.state);
    assertThat(stale.refusal()).contains(Refusal.NOT_PRIMARY);
    assertThat(stale.moved()).isEmpty();
  }

  @Test
  void a_primary_that_is_replaced_in_the_middle_of_its_batch_moves_nothing() {
    n4FailsWith(A, B);
    Migration queue = queue(n1, 10);
    PlacementStrategy replaced = (candidates, loads) -> {
      n1.process.does(new NodeLeave());
      n2.process.does(new ElectPrimary());
      queue(n2, 1).step(n2.process.state);
      return new LeastLoaded().choose(candidates, loads);
    };
    Migration.Progress progress = queue(n1, replaced, 10).step(n1.process.state);
    assertThat(progress.refusal()).contains(Refusal.NOT_PRIMARY);
    assertThat(cluster.placement(A).epoch()).isEqualTo(2);
    assertThat(cluster.placement(B).epoch()).isEqualTo(1);
    assertThat(queue.step(n1.process.state).refusal()).contains(Refusal.NOT_PRIMARY);
  }

  @Test
  void actors_wait_without_an_error_while_no_node_has_capacity() {
    n4FailsWith(A, B, C);
    Migration queue = queue(n1, new LeastLoaded(1), 10);
    n1.activates(D);
    n2.activates(E);
    Migration.Progress progress = queue.step(n1.process.state);
    assertThat(progress.moved()).containsOnlyKeys(A);
    assertThat(progress.stayed()).isEqualTo(Map.of(B, "no node can accept it", C, "no node can accept it"));
    assertThat(progress.left()).isEqualTo(2);
    assertThat(progress.refusal()).isEmpty();
    assertThat(queue.step(n1.process.state).moved()).isEmpty();
    n2.deactivates(E);
    assertThat(queue.step(n1.process.state).left()).isEqualTo(1);
  }

  @Test
  void unplaceable_actors_do_not_block_later_actors() {
    n4FailsWith(A, B, C, D, E);
    PlacementStrategy picky = (candidates, loads) -> candidates.stream().map(MigrationCandidate::actor)
        .filter(actor -> !Set.of(A, B, C).contains(actor)).collect(Collectors.toMap(actor -> actor, actor -> n2.id));
    Migration queue = queue(n1, picky, 2);
    assertThat(queue.step(n1.process.state).moved()).isEmpty();
    assertThat(queue.step(n1.process.state).moved()).hasSize(1);
    assertThat(queue.step(n1.process.state).moved()).hasSize(1);
    assertThat(at(n2)).isEqualTo(Set.of(D, E));
    assertThat(queue.step(n1.process.state).due().batch().actors())
        .as("from the beginning again").containsExactly(A, B);
  }

  @Test
  void other_actors_still_migrate_if_the_placement_strategy_assigns_one_actor_to_an_unknown_node() {
    n4FailsWith(A, B);
    PlacementStrategy wrong = (candidates, loads) -> Map.of(A, NodeId.of("n9"), B, n3.id);
    Migration.Progress progress = queue(n1, wrong, 10).step(n1.process.state);
    assertThat(progress.stayed()).isEqualTo(Map.of(A, "the strategy chose n9, which accepts no actors"));
    assertThat(progress.moved()).isEqualTo(Map.of(B, new Placement(n3.actorHost(), 2)));
    assertThat(progress.left()).isEqualTo(1);
  }

  @Test
  void a_conflicting_batch_moves_nothing_and_succeeds_on_retry() {
    n4FailsWith(A, B);
    PlacementStrategy conflicting = (candidates, loads) -> {
      n1.withFault(Fault.CONFLICT);
      return new LeastLoaded().choose(candidates, loads);
    };
    Migration.Progress progress = queue(n1, conflicting, 10).step(n1.process.state);
    assertThat(progress.refusal()).contains(Refusal.CONFLICT);
    assertThat(progress.stayed()).isEqualTo(Map.of(A, "refused: CONFLICT", B, "refused: CONFLICT"));
    assertThat(progress.left()).isEqualTo(2);
    assertThat(queue(n1, 10).step(n1.process.state).isDone()).isTrue();
  }

  @Test
  void a_stale_migration_plan_is_refused_and_replanned() {
    n4.activates(A, B);
    n4.process.does(new NodeLeave());
    PlacementStrategy meanwhile = (candidates, loads) -> {
      if (n4.holds(A)) {
        n1.migrates(A, n1);
      } else if (n3.process.recordState() == NodeState.ACTIVE) {
        n3.process.does(new NodeLeave());
        return Map.of(B, n3.id);
      }
      return candidates.stream().collect(Collectors.toMap(MigrationCandidate::actor, candidate -> n2.id));
    };
    Migration queue = queue(n1, meanwhile, 10);
    assertThat(queue.step(n1.process.state).refusal()).contains(Refusal.NOT_DUE);
    assertThat(queue.step(n1.process.state).refusal()).contains(Refusal.TARGET_NOT_ACTIVE);
    Migration.Progress progress = queue.step(n1.process.state);
    assertThat(progress.moved()).isEqualTo(Map.of(B, new Placement(n2.actorHost(), 2)));
    assertThat(progress.isDone()).isTrue();
  }

  @Test
  void an_unknown_migration_outcome_is_resolved_by_reading_the_placements() {
    n4FailsWith(A, B);
    PlacementStrategy cutOff = (candidates, loads) -> {
      n1.withFault(candidates.size() == 2 ? Fault.UNKNOWN_NOT_COMMITTED : Fault.NONE);
      return Map.of(candidates.get(0).actor(), n3.id);
    };
    assertThat(queue(n1, cutOff, 10).step(n1.process.state).outcome()).isInstanceOf(ActorOutcome.OutcomeUnknown.class);
    PlacementStrategy applied = (candidates, loads) -> {
      n1.withFault(Fault.UNKNOWN_COMMITTED);
      return new LeastLoaded().choose(candidates, loads);
    };
    Migration.Progress progress = queue(n1, applied, 10).step(n1.process.state);
    assertThat(progress.moved()).containsOnlyKeys(A, B);
    assertThat(progress.isDone()).isTrue();
  }

  @Test
  void migration_resumes_after_an_outage_at_any_store_call() {
    n4FailsWith(A, B);
    for (int call = 0; call < 4; call++) {
      Migration queue = queue(n1.withFault(Fault.unavailableAt(call)), 10);
      assertThatThrownBy(() -> queue.step(n1.process.state)).as("call %s", call)
          .isInstanceOf(StoreUnavailableException.class);
    }
    assertThat(queue(n1, 10).step(n1.process.state).isDone()).isTrue();
  }

  @Test
  void an_outage_that_prevents_the_resolution_of_an_unknown_migration_outcome_is_reported() {
    n4FailsWith(A);
    PlacementStrategy lost = (candidates, loads) -> {
      n1.withFault(Fault.UNKNOWN_COMMITTED).during(() -> n1.withFault(Fault.UNAVAILABLE));
      return new LeastLoaded().choose(candidates, loads);
    };
    assertThatThrownBy(() -> queue(n1, lost, 10).step(n1.process.state)).isInstanceOf(StoreUnavailableException.class);
    assertThat(queue(n1, 10).step(n1.process.state).isDone()).isTrue();
  }

  @Test
  void the_load_counter_of_a_failed_host_is_removed_once_it_has_no_actors() {
    n4FailsWith(A);
    Migration queue = queue(n1, 10);
    queue.step(n1.process.state);
    assertThat(cluster.placements().loads()).containsEntry(n4.actorHost(), 0L);
    queue.step(n1.process.state);
    assertThat(cluster.placements().loads()).containsOnlyKeys(n1.actorHost());
  }

  @Test
  void the_load_counter_of_an_active_member_is_not_deleted_when_it_drops_to_zero() {
    n2.activates(A);
    n2.deactivates(A);
    queue(n1, 10).step(n1.process.state);
    assertThat(cluster.placements().loads()).isEqualTo(Map.of(n2.actorHost(), 0L));
  }

  @Test
  void a_batch_size_out_of_range_is_rejected() {
    for (int batch : new int[] {0, MigrateActors.MAX_ACTORS + 1}) {
      assertThatThrownBy(() -> queue(n1, batch)).isInstanceOf(IllegalArgumentException.class)
          .hasMessage("batch is " + batch + ", but must be 1 to 250");
    }
  }

  @Test
  void an_actor_with_a_damaged_placement_is_reported_and_migrates_after_repair() {
    n4FailsWith(A, B, C);
    Bytes placement = cluster.keys().actors().placement(B);
    Bytes sound = cluster.contents().get(placement);
    cluster.cluster.damages(placement);
    Migration queue = queue(n1, 10);
    assertThatThrownBy(() -> queue.step(n1.process.state)).isInstanceOf(DamagedValueException.class);
    for (int i = 0; i < 2; i++) {
      Migration.Progress progress = queue.step(n1.process.state);
      assertThat(progress.stayed()).containsOnlyKeys(B);
      assertThat(progress.left()).isEqualTo(1);
    }
    assertThat(Set.of(A, C))
        .isEqualTo(Stream.of(n1, n2, n3).flatMap(host -> at(host).stream()).collect(Collectors.toSet()));
    StoreFixture.commit(cluster.cluster.store, transaction -> transaction.set(placement, sound));
    assertThat(queue.step(n1.process.state).isDone()).isTrue();
  }
}
