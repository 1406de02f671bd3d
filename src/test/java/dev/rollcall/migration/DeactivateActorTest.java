package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemorySnapshot;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeactivateActorTest {
  private final ActorCluster cluster = new ActorCluster();
  private final Host n1 = cluster.member("n1");
  private final Host n2 = cluster.member("n2");
  private final Host n3 = cluster.member("n3");

  @BeforeEach
  void n3RunsIt() {
    n3.activates(A);
  }

  @AfterEach
  void theStoreAgreesWithItself() {
    cluster.isConsistent();
  }

  @Test
  void theActorLosesItsHostAndKeepsItsEpoch() {
    n3.deactivates(A);
    assertThat(cluster.placement(A)).isEqualTo(new PlacementRecord(1, Optional.empty()));
    n1.activates(A);
    assertThat(n1.epoch(A)).isEqualTo(2);
  }

  @Test
  void when_the_process_has_begun_to_leave_then_the_actor_stays_due() {
    n3.leaves();
    n3.mayNotDeactivate(A, Refusal.NOT_PLACED_HERE);
    n1.migrates(A, n2);
  }

  @Test
  void when_the_process_leaves_between_read_and_commit_then_the_commit_fails() {
    assertThat(n3.during(n3::leaves).triesToDeactivate(A)).isEqualTo(new ActorOutcome.Refused(Refusal.CONFLICT));
    n1.migrates(A, n2);
  }

  @Test
  void when_it_was_vacated_before_the_process_began_to_leave_then_it_counts_as_done() {
    n3.meeting(Fault.UNKNOWN_COMMITTED).triesToDeactivate(A);
    n3.leaves();
    n3.deactivates(A);
  }

  @Test
  void when_it_names_an_earlier_epoch_then_a_later_activation_stays() {
    n3.deactivates(A);
    n3.activates(A);
    assertThat(new DeactivateActor().perform(n3.process.context, n3.process.state, A, 1))
        .isEqualTo(new ActorOutcome.Refused(Refusal.NOT_PLACED_HERE));
    assertThat(n3.holds(A)).isTrue();
  }

  @Test
  void whatDoesNotRunHereIsNotDeactivatedHere() {
    n1.mayNotDeactivate(A, Refusal.NOT_PLACED_HERE);
    n1.mayNotDeactivate(ActorCluster.B, Refusal.NOT_PLACED_HERE);
    n3.deactivates(A);
    n1.mayNotDeactivate(A, Refusal.NOT_PLACED_HERE);
  }

  @Test
  void anEpochThatIsOverIsNotDeactivated() {
    cluster.fails(n3, n2);
    n1.migrates(A, n2);
    n3.mayNotDeactivate(A, Refusal.NOT_IN_THIS_STATE);
    Host late = new Host(cluster, cluster.cluster.process("n3"));
    late.mayNotDeactivate(A, Refusal.FENCED);
  }

  @Test
  void aMoveBetweenReadAndCommitHasTheCommitFail() {
    n3.during(() -> {
      cluster.fails(n3, n2);
      n1.migrates(A, n2);
    });
    assertThat(n3.triesToDeactivate(A)).isEqualTo(new ActorOutcome.Refused(Refusal.CONFLICT));
    assertThat(cluster.placement(A)).isEqualTo(new PlacementRecord(2, Optional.of(n2.place())));
  }

  @Test
  void vacatedInTheEpochInWhichItRanCountsAsDone() {
    MemorySnapshot before = cluster.contents();
    assertThat(n3.meeting(Fault.UNKNOWN_COMMITTED).triesToDeactivate(A))
        .isInstanceOf(ActorOutcome.OutcomeUnknown.class);
    MemorySnapshot after = cluster.contents();
    assertThat(after).isNotEqualTo(before);
    n3.deactivates(A);
    assertThat(cluster.contents()).isEqualTo(after);
  }

  @Test
  void whatWasNotVacatedIsWhenItIsTriedAgain() {
    n3.meeting(Fault.UNKNOWN_NOT_COMMITTED).triesToDeactivate(A);
    assertThat(n3.holds(A)).isTrue();
    n3.deactivates(A);
    assertThat(cluster.placement(A).isVacant()).isTrue();
  }

  @Test
  void afterAnUnknownOutcomeItMayBeActivatedInstead() {
    n3.meeting(Fault.UNKNOWN_NOT_COMMITTED).triesToDeactivate(A);
    n3.activates(A);
    assertThat(n3.epoch(A)).isEqualTo(1);
    n3.meeting(Fault.UNKNOWN_COMMITTED).triesToDeactivate(A);
    n3.activates(A);
    assertThat(n3.epoch(A)).isEqualTo(2);
  }

  @Test
  void when_another_process_has_activated_it_since_an_unknown_outcome_then_it_stays_there() {
    n3.meeting(Fault.UNKNOWN_COMMITTED).triesToDeactivate(A);
    n1.activates(A);
    n3.mayNotDeactivate(A, Refusal.NOT_PLACED_HERE);
    assertThat(n1.holds(A)).isTrue();
  }

  @Test
  void when_its_process_was_failed_since_an_unknown_outcome_then_it_is_refused() {
    n3.meeting(Fault.UNKNOWN_NOT_COMMITTED).triesToDeactivate(A);
    cluster.fails(n3, n2);
    n3.mayNotDeactivate(A, Refusal.NOT_IN_THIS_STATE);
  }

  @Test
  void whatIsRefusedStaysPlaced() {
    n3.meeting(Fault.CONFLICT).mayNotDeactivate(A, Refusal.CONFLICT);
    for (int call = 0; call < 5; call++) {
      n3.meeting(Fault.unavailableAt(call)).mayNotDeactivate(A, Refusal.STORE_UNAVAILABLE);
    }
    assertThat(n3.holds(A)).isTrue();
  }
}
