package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static dev.rollcall.migration.ActorCluster.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.RecordingStore;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.scripted.Fault;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ForgetActorsTest {
  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");

  @AfterEach
  void assertStoreIsConsistent() {
    cluster.assertConsistent();
  }

  private void runsAndStops(SteppedHost host, ActorId actor, int times) {
    for (int i = 0; i < times; i++) {
      host.activates(actor);
      host.deactivates(actor);
    }
  }

  @Test
  void placement_cleanup_deletes_the_placements_and_records_their_highest_epoch() {
    runsAndStops(n1, A, 3);
    runsAndStops(n1, B, 2);
    n1.forgets(A, B);
    assertThat(cluster.placement(A)).isEqualTo(PlacementRecord.NONE);
    assertThat(cluster.placement(B)).isEqualTo(PlacementRecord.NONE);
    assertThat(cluster.placements().epochFloor()).isEqualTo(3);
  }

  @Test
  void a_new_placement_gets_a_higher_epoch_than_all_deleted_placements() {
    runsAndStops(n1, A, 3);
    runsAndStops(n1, B, 1);
    n1.forgets(A);
    n1.forgets(B);
    assertThat(cluster.placements().epochFloor()).as("it never falls").isEqualTo(3);
    n2.activates(A, B, C);
    assertThat(n2.epoch(A)).isEqualTo(4);
    assertThat(n2.epoch(C)).isEqualTo(4);
  }

  @Test
  void deleting_a_batch_of_placements_is_refused_if_any_of_the_actors_still_has_a_host() {
    n1.activates(A);
    runsAndStops(n1, B, 1);
    n2.mayNotForget(Refusal.NOT_VACANT, A, B);
    n1.releases(A);
    n2.mayNotForget(Refusal.NOT_VACANT, A);
    cluster.fails(n1, n2);
    n2.mayNotForget(Refusal.NOT_VACANT, A);
  }

  @Test
  void deleting_the_placement_of_an_actor_conflicts_with_a_concurrent_activation_of_that_actor() {
    runsAndStops(n1, A, 1);
    assertThat(n1.during(() -> n2.activates(A)).triesToForget(A)).isEqualTo(new ActorOutcome.Refused(Refusal.CONFLICT));
    assertThat(n2.holds(A)).isTrue();
    n2.deactivates(A);
    n2.during(() -> n1.forgets(A)).activationConflicts(A);
  }

  @Test
  void deleting_the_placement_of_an_actor_is_idempotent() {
    runsAndStops(n1, A, 1);
    assertThat(n1.withFault(Fault.UNKNOWN_COMMITTED).triesToForget(A)).isInstanceOf(ActorOutcome.OutcomeUnknown.class);
    n1.forgets(A);
    n1.forgets(C);
  }

  @Test
  void a_retried_deactivation_succeeds_after_the_placement_was_deleted() {
    n1.activates(A);
    n1.withFault(Fault.UNKNOWN_COMMITTED).triesToDeactivate(A);
    n2.forgets(A);
    n1.deactivates(A);
    n2.mayNotDeactivate(A, Refusal.NOT_PLACED_HERE);
  }

  @Test
  void placement_deletion_rejects_empty_and_oversized_batches() {
    assertThatThrownBy(() -> n1.triesToForget()).isInstanceOf(IllegalArgumentException.class);
    ActorId[] many =
        IntStream.rangeClosed(0, MigrateActors.MAX_ACTORS).mapToObj(i -> ActorId.of("a" + i)).toArray(ActorId[]::new);
    assertThatThrownBy(() -> n1.triesToForget(many)).hasMessageContaining("1 to 250 actors, not 251");
  }

  @Test
  void deleting_a_placement_does_not_conflict_with_activations_if_the_highest_deleted_epoch_is_unchanged() {
    runsAndStops(n1, A, 1);
    runsAndStops(n1, B, 1);
    n1.forgets(A);
    n2.during(() -> n1.forgets(B)).activates(C);
  }

  @Test
  void placement_deletion_writes_nothing_for_an_actor_that_has_no_placement() {
    RecordingStore recording = new RecordingStore(cluster.cluster.store);
    assertThat(new ForgetActors().perform(n1.process.contextWith(recording), n1.process.state, List.of(A)))
        .isInstanceOf(ActorOutcome.Performed.class);
    assertThat(recording.writes).isEmpty();
  }
}
