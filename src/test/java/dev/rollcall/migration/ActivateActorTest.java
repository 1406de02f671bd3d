package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.DamagedValueException;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ActivateActorTest {
  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final SteppedHost n3 = cluster.member("n3");

  @AfterEach
  void assertStoreIsConsistent() {
    cluster.assertConsistent();
  }

  @Test
  void an_actor_without_a_host_is_activated_in_the_next_epoch() {
    n1.activates(A);
    assertThat(cluster.placement(A)).isEqualTo(new PlacementRecord(1, Optional.of(n1.actorHost())));
    assertThat(n1.epoch(A)).isEqualTo(1);
    assertThat(n1.holds(A)).isTrue();
    assertThat(cluster.placements().load(n1.actorHost())).isEqualTo(1);
  }

  @Test
  void activation_checks_the_lease_against_a_clock_reading_taken_before_the_transaction_begins() {
    HookedLink slow = new HookedLink(cluster.cluster.store);
    slow.onBegin(() -> cluster.cluster.advance(cluster.cluster.config.leaseDuration()));
    ActorOutcome outcome = n1.triesToActivate(A, n1.process.contextWith(slow));
    assertThat(outcome).isInstanceOf(ActorOutcome.Performed.class);
    assertThat(n1.process.hasLiveLease()).isFalse();
  }

  @Test
  void activation_is_idempotent() {
    n1.activates(A);
    MemorySnapshot once = cluster.contents();
    n1.activates(A);
    assertThat(cluster.contents()).isEqualTo(once);
    assertThat(n1.epoch(A)).isEqualTo(1);
  }

  @Test
  void an_actor_placed_on_another_host_cannot_be_activated() {
    n1.activates(A);
    n2.mayNotActivate(A, Refusal.PLACED_ELSEWHERE);
    n2.activates(B);
    assertThat(cluster.placement(B).epoch()).isEqualTo(1);
  }

  @Test
  void an_actor_of_a_failed_host_cannot_be_activated_until_it_is_migrated() {
    n3.activates(A);
    cluster.fails(n3, n2);
    n2.mayNotActivate(A, Refusal.PLACED_ELSEWHERE);
    n3.recoversAndRejoins();
    n3.mayNotActivate(A, Refusal.PLACED_ELSEWHERE);
  }

  @Test
  void activating_a_migrated_actor_keeps_the_epoch_that_the_migration_assigned() {
    n3.activates(A);
    cluster.fails(n3, n2);
    n1.migrates(A, n2);
    assertThat(cluster.arrivals(n2)).containsExactly(A);
    n2.activates(A);
    assertThat(n2.epoch(A)).isEqualTo(2);
    assertThat(cluster.placement(A)).isEqualTo(new PlacementRecord(2, Optional.of(n2.actorHost())));
    assertThat(cluster.arrivals(n2)).isEmpty();
  }

  @Test
  void activation_requires_a_valid_lease() {
    cluster.cluster.advance(cluster.cluster.config.leaseDuration());
    n1.mayNotActivate(A, Refusal.NO_LIVE_LEASE);
  }

  @Test
  void activation_requires_an_active_node() {
    n2.process.does(new NodeLeave());
    n2.mayNotActivate(A, Refusal.NOT_IN_THIS_STATE);
    SteppedHost joining = new SteppedHost(cluster, cluster.cluster.joining("n4"));
    joining.mayNotActivate(A, Refusal.NOT_IN_THIS_STATE);
  }

  @Test
  void a_process_that_has_not_joined_or_was_superseded_is_fenced() {
    new SteppedHost(cluster, cluster.cluster.process("n2")).mayNotActivate(A, Refusal.FENCED);
  }

  @Test
  void only_one_of_two_concurrent_activations_succeeds() {
    n1.during(() -> n2.activates(A)).activationConflicts(A);
    assertThat(n2.holds(A)).isTrue();
    n1.mayNotActivate(A, Refusal.PLACED_ELSEWHERE);
  }

  @Test
  void retrying_an_activation_after_an_unknown_outcome_increments_the_epoch_once() {
    for (Fault fault : new Fault[] {Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED}) {
      assertThat(n1.withFault(fault).triesToActivate(A)).isInstanceOf(ActorOutcome.OutcomeUnknown.class);
      n1.activates(A);
      assertThat(n1.holds(A)).isTrue();
      n1.deactivates(A);
    }
    assertThat(cluster.placement(A)).isEqualTo(new PlacementRecord(2, Optional.empty()));
  }

  @Test
  void an_activation_changes_nothing_if_an_outage_interrupts_any_of_its_store_calls() {
    for (int call = 0; call < 6; call++) {
      n1.withFault(Fault.unavailableAt(call)).mayNotActivate(A, Refusal.STORE_UNAVAILABLE);
    }
    n1.withFault(Fault.CONFLICT).mayNotActivate(A, Refusal.CONFLICT);
  }

  @Test
  void a_damaged_placement_is_reported_with_its_key() {
    cluster.cluster.damages(cluster.keys().actors().placement(A));
    assertThatThrownBy(() -> n1.triesToActivate(A)).isInstanceOf(DamagedValueException.class)
        .hasMessageContaining("'cluster/test/actors/a'");
    cluster.cluster.store.restore(MemorySnapshot.EMPTY);
  }
}
