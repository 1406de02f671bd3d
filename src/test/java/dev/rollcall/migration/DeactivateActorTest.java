package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeactivateActorTest {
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
  void deactivation_clears_the_host_and_keeps_the_epoch() {
    n3.deactivates(A);
    assertThat(cluster.placement(A)).isEqualTo(new PlacementRecord(1, Optional.empty()));
    n1.activates(A);
    assertThat(n1.epoch(A)).isEqualTo(2);
  }

  @Test
  void a_leaving_node_cannot_deactivate_an_actor_that_awaits_migration() {
    n3.leaves();
    n3.mayNotDeactivate(A, Refusal.NOT_PLACED_HERE);
    n1.migrates(A, n2);
  }

  @Test
  void retrying_a_committed_deactivation_succeeds_after_the_node_starts_leaving() {
    n3.withFault(Fault.UNKNOWN_COMMITTED).triesToDeactivate(A);
    n3.leaves();
    n3.deactivates(A);
  }

  @Test
  void deactivation_with_a_stale_epoch_is_refused() {
    n3.deactivates(A);
    n3.activates(A);
    assertThat(new DeactivateActor().perform(n3.process.context, n3.process.state, A, 1))
        .isEqualTo(new ActorOutcome.Refused(Refusal.NOT_PLACED_HERE));
    assertThat(n3.holds(A)).isTrue();
  }

  @Test
  void only_the_host_can_deactivate_an_actor() {
    n1.mayNotDeactivate(A, Refusal.NOT_PLACED_HERE);
    n1.mayNotDeactivate(ActorCluster.B, Refusal.NOT_PLACED_HERE);
    n3.deactivates(A);
    n1.mayNotDeactivate(A, Refusal.NOT_PLACED_HERE);
  }

  @Test
  void a_failed_host_cannot_deactivate_a_migrated_actor() {
    cluster.fails(n3, n2);
    n1.migrates(A, n2);
    n3.mayNotDeactivate(A, Refusal.NOT_IN_THIS_STATE);
    SteppedHost late = new SteppedHost(cluster, cluster.cluster.process("n3"));
    late.mayNotDeactivate(A, Refusal.FENCED);
  }

  @Test
  void retrying_a_committed_deactivation_succeeds_without_changes() {
    MemorySnapshot before = cluster.contents();
    assertThat(n3.withFault(Fault.UNKNOWN_COMMITTED).triesToDeactivate(A))
        .isInstanceOf(ActorOutcome.OutcomeUnknown.class);
    MemorySnapshot after = cluster.contents();
    assertThat(after).isNotEqualTo(before);
    n3.deactivates(A);
    assertThat(cluster.contents()).isEqualTo(after);
  }

  @Test
  void an_actor_deactivation_that_did_not_commit_takes_effect_when_it_is_retried() {
    n3.withFault(Fault.UNKNOWN_NOT_COMMITTED).triesToDeactivate(A);
    assertThat(n3.holds(A)).isTrue();
    n3.deactivates(A);
    assertThat(cluster.placement(A).isVacant()).isTrue();
  }

  @Test
  void an_actor_can_be_reactivated_after_a_deactivation_with_an_unknown_outcome() {
    n3.withFault(Fault.UNKNOWN_NOT_COMMITTED).triesToDeactivate(A);
    n3.activates(A);
    assertThat(n3.epoch(A)).isEqualTo(1);
    n3.withFault(Fault.UNKNOWN_COMMITTED).triesToDeactivate(A);
    n3.activates(A);
    assertThat(n3.epoch(A)).isEqualTo(2);
  }

  @Test
  void a_retried_deactivation_does_not_affect_the_new_host() {
    n3.withFault(Fault.UNKNOWN_COMMITTED).triesToDeactivate(A);
    n1.activates(A);
    n3.mayNotDeactivate(A, Refusal.NOT_PLACED_HERE);
    assertThat(n1.holds(A)).isTrue();
  }

  @Test
  void a_retried_deactivation_is_refused_after_the_node_is_marked_as_failed() {
    n3.withFault(Fault.UNKNOWN_NOT_COMMITTED).triesToDeactivate(A);
    cluster.fails(n3, n2);
    n3.mayNotDeactivate(A, Refusal.NOT_IN_THIS_STATE);
  }

  @Test
  void a_refused_deactivation_keeps_the_placement() {
    n3.withFault(Fault.CONFLICT).mayNotDeactivate(A, Refusal.CONFLICT);
    for (int call = 0; call < 5; call++) {
      n3.withFault(Fault.unavailableAt(call)).mayNotDeactivate(A, Refusal.STORE_UNAVAILABLE);
    }
    assertThat(n3.holds(A)).isTrue();
  }
}
