package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.TestProcess;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.scripted.Fault;
import org.junit.jupiter.api.Test;

class PlaceActorTest {
  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");

  @Test
  void only_the_target_can_activate_a_placed_actor() {
    n1.places(A, n2);
    assertThat(cluster.placement(A)).isEqualTo(PlacementRecord.NONE.placedAt(n2.actorHost()));
    assertThat(cluster.arrivals(n2)).containsExactly(A);
    cluster.assertConsistent();
    n1.mayNotActivate(A, Refusal.PLACED_ELSEWHERE);
    n2.activates(A);
    assertThat(n2.epoch(A)).isEqualTo(1);
    assertThat(cluster.arrivals(n2)).isEmpty();
    cluster.assertConsistent();
  }

  @Test
  void a_placed_actor_is_listed_as_incoming_until_activation_even_if_the_node_chose_itself_as_host() {
    n1.places(A, n1);
    assertThat(cluster.arrivals(n1)).containsExactly(A);
    n1.activates(A);
    assertThat(cluster.arrivals(n1)).isEmpty();
  }

  @Test
  void a_new_placement_has_a_higher_epoch_than_all_earlier_ones() {
    n1.activates(A);
    n1.deactivates(A);
    n1.places(A, n2);
    assertThat(cluster.placement(A).epoch()).isEqualTo(2);
    n2.activates(A);
    n2.deactivates(A);
    n1.forgets(A);
    n1.places(A, n2);
    assertThat(cluster.placement(A).epoch()).as("also after it was forgotten").isEqualTo(3);
    cluster.assertConsistent();
  }

  @Test
  void an_actor_that_has_a_host_cannot_be_placed_even_if_it_awaits_migration() {
    n2.activates(A, B);
    n1.mayNotPlace(A, n1, Refusal.NOT_VACANT);
    n2.releases(B);
    n1.mayNotPlace(B, n1, Refusal.NOT_VACANT);
    cluster.fails(n2, n1);
    n1.mayNotPlace(A, n1, Refusal.NOT_VACANT);
  }

  @Test
  void placement_on_a_node_that_is_not_active_is_refused() {
    TestProcess joining = cluster.cluster.process("n3");
    joining.does(new NodeJoin());
    SteppedHost n3 = new SteppedHost(cluster, joining);
    n1.mayNotPlace(A, n3, Refusal.TARGET_NOT_ACTIVE);
    n2.process.does(new NodeLeave());
    n1.mayNotPlace(A, n2, Refusal.TARGET_NOT_ACTIVE);
    n3.places(A, n1);
    n2.places(B, n1);
    assertThat(cluster.arrivals(n1)).as("whoever owns a record may place actors").containsExactly(A, B);
  }

  @Test
  void an_actor_is_migrated_if_its_target_leaves_before_activating_it() {
    n1.places(A, n2);
    n2.leaves();
    n1.migrates(A, n1);
    assertThat(cluster.placement(A).epoch()).isEqualTo(2);
    cluster.assertConsistent();
  }

  @Test
  void an_unjoined_or_superseded_process_cannot_place_actors() {
    new SteppedHost(cluster, cluster.cluster.process("n3")).mayNotPlace(A, n1, Refusal.FENCED);
    cluster.fails(n2, n1);
    new SteppedHost(cluster, cluster.cluster.process("n2")).recoversAndRejoins();
    n2.mayNotPlace(A, n1, Refusal.FENCED);
  }

  @Test
  void reading_the_placement_resolves_an_unknown_outcome() {
    ActorOutcome applied = n1.withFault(Fault.UNKNOWN_COMMITTED).triesToPlace(A, n2);
    assertThat(((ActorOutcome.OutcomeUnknown) applied).ifApplied()).containsEntry(A, cluster.placement(A));
    assertThat(n1.withFault(Fault.UNKNOWN_NOT_COMMITTED).triesToPlace(B, n2))
        .isInstanceOf(ActorOutcome.OutcomeUnknown.class);
    assertThat(cluster.placement(B)).isEqualTo(PlacementRecord.NONE);
  }
}
