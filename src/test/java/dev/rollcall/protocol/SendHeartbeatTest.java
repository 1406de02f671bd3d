package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.scripted.Fault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SendHeartbeatTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");

  @Test
  void a_heartbeat_raises_the_counter_and_renews_the_lease() {
    Heartbeat before = cluster.registry().heartbeat(n2.id).orElseThrow();
    cluster.advance(cluster.config.leaseDuration());
    assertThat(n2.hasLiveLease()).isFalse();
    n2.does(new SendHeartbeat());
    assertThat(n2.hasLiveLease()).isTrue();
    assertThat(cluster.registry().heartbeat(n2.id)).contains(before.next());
  }

  @Test
  void the_commit_latency_of_a_heartbeat_shortens_the_renewed_lease() {
    n2.during(() -> cluster.advance(cluster.config.leaseDuration())).does(new SendHeartbeat());
    assertThat(n2.hasLiveLease()).isFalse();
  }

  @Test
  void a_renewed_lease_is_measured_from_before_the_heartbeat_transaction_began() {
    ClockReading before = cluster.reading();
    HookedLink slow = new HookedLink(cluster.store);
    slow.onBegin(() -> cluster.advance(Duration.ofSeconds(1)));
    StepOutcome outcome = new SendHeartbeat().perform(n2.contextWith(slow), n2.state, null);
    assertThat(outcome.process().lease().since()).isEqualTo(before);
  }

  @Test
  void heartbeats_of_different_nodes_do_not_conflict() {
    n1.during(() -> n2.does(new SendHeartbeat())).does(new SendHeartbeat());
    n2.during(() -> n1.does(new SendHeartbeat())).does(new SendHeartbeat());
  }

  @Test
  void a_reader_of_the_registry_does_not_conflict_with_heartbeats() {
    TestProcess n3 = cluster.joining("n3");
    n3.during(() -> {
      n1.does(new SendHeartbeat());
      n2.does(new SendHeartbeat());
    }).does(new NodeJoinComplete());
    n3.during(() -> n1.does(new SendHeartbeat())).does(new NodeLeave());
  }

  @Test
  void a_heartbeat_does_not_conflict_with_changes_of_other_nodes() {
    TestProcess n3 = cluster.joining("n3");
    n1.during(() -> n3.does(new NodeJoinComplete())).does(new SendHeartbeat());
    n2.during(() -> n3.does(new NodeLeave())).does(new SendHeartbeat());
  }

  @Test
  void joining_and_leaving_nodes_can_send_heartbeats() {
    TestProcess n3 = cluster.joining("n3");
    n3.does(new SendHeartbeat());
    n2.does(new NodeLeave());
    n2.does(new SendHeartbeat());
  }

  @Test
  void the_heartbeat_of_a_failed_node_is_refused() {
    cluster.fallsSilent(n2);
    n1.does(new DetectFailure(), n2);
    n1.does(new MarkNodeFailed(), n2);
    n2.isRefused(new SendHeartbeat(), Refusal.NOT_IN_THIS_STATE);
  }

  @Test
  void a_heartbeat_deletes_the_suspicions_against_its_node() {
    cluster.fallsSilent(n2);
    n1.does(new DetectFailure(), n2);
    assertThat(cluster.registry().suspicions()).containsOnlyKeys(n2.id);
    n2.does(new SendHeartbeat());
    assertThat(cluster.registry().suspicions()).isEmpty();
  }

  @Test
  void a_superseded_incarnation_is_fenced() {
    TestProcess restarted = cluster.process("n2");
    cluster.fallsSilent(n2);
    restarted.does(new TakeOver());
    restarted.does(new NodeRecover());
    restarted.does(new NodeJoin());
    n2.isRefused(new SendHeartbeat(), Refusal.FENCED);
    cluster.process("n3").isRefused(new SendHeartbeat(), Refusal.FENCED);
  }

  @Test
  void a_primary_that_stepped_down_during_an_outage_resigns_with_its_next_heartbeat() {
    cluster.advance(cluster.config.leaseDuration());
    n1.withFault(Fault.UNAVAILABLE).does(new PrimaryStepDown());
    assertThat(cluster.primary().isHeldBy(n1.id)).isTrue();
    n1.does(new SendHeartbeat());
    assertThat(cluster.primary().holder()).isEmpty();
    assertThat(n1.isPrimary()).isFalse();
  }

  private void n2SucceedsThePrimary() {
    cluster.fallsSilent(n1);
    n2.does(new DetectFailure(), n1);
    n2.does(new ElectPrimary());
  }

  @Test
  void a_replaced_primary_gives_up_the_role_on_its_next_heartbeat_and_still_renews_its_lease() {
    n2SucceedsThePrimary();
    assertThat(n1.state.believesPrimary()).isTrue();
    n1.does(new SendHeartbeat());
    assertThat(n1.hasLiveLease()).isTrue();
    assertThat(n1.state.believesPrimary()).isFalse();
    assertThat(n1.state.primaryTerm()).isZero();
    assertThat(n1.recordState()).isEqualTo(NodeState.ACTIVE);
    assertThat(cluster.primary().isHeldBy(n2.id)).isTrue();
    assertThat(cluster.registry().suspicions()).isEmpty();
  }

  @Test
  void a_replaced_primary_does_not_regain_its_role_if_its_heartbeat_has_an_unknown_commit_outcome() {
    for (Fault fault : List.of(Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED)) {
      SteppedCluster three = new SteppedCluster();
      TestProcess former = three.member("n1");
      TestProcess next = three.member("n2");
      three.fallsSilent(former);
      next.does(new DetectFailure(), former);
      next.does(new ElectPrimary());
      StepOutcome unknown = former.withFault(fault).tries(new SendHeartbeat());
      assertThat(former.isPrimary()).as("%s", fault).isFalse();
      StepOutcome settled = new SendHeartbeat().settle(
          former.context, null, (StepOutcome.OutcomeUnknown) unknown, new Settlement(), cause -> {});
      assertThat(settled).isInstanceOf(StepOutcome.Performed.class);
      assertThat(settled.process().believesPrimary()).as("%s", fault).isFalse();
    }
  }

  @Test
  void a_heartbeat_clears_the_primary_record_if_the_node_won_an_election_but_never_learned_the_outcome() {
    n1.does(new NodeLeave());
    n2.withFault(Fault.UNKNOWN_COMMITTED).tries(new ElectPrimary());
    assertThat(cluster.primary().isHeldBy(n2.id)).isTrue();
    assertThat(n2.isPrimary()).isFalse();
    n2.does(new SendHeartbeat());
    assertThat(cluster.primary().holder()).isEmpty();
  }

  @Test
  void a_lease_that_expires_during_renewal_resets_the_failure_detector_even_if_the_new_lease_is_identical() {
    ClockReading began = cluster.reading();
    n1.does(new SendHeartbeat());
    n1.polls();
    n1.during(() -> cluster.advance(cluster.config.leaseDuration())).does(new SendHeartbeat());
    assertThat(n1.state.lease().since()).isEqualTo(began);
    assertThat(n1.state.history()).isSameAs(HeartbeatHistory.NONE);
  }

  @Test
  void a_heartbeat_with_an_unknown_outcome_does_not_renew_the_lease() {
    cluster.advance(cluster.config.leaseDuration().minus(Duration.ofNanos(1)));
    n2.withFault(Fault.UNKNOWN_COMMITTED).tries(new SendHeartbeat());
    cluster.advance(Duration.ofNanos(1));
    assertThat(n2.hasLiveLease()).isFalse();
  }

  @Test
  void a_damaged_primary_record_does_not_block_lease_renewal_and_is_rechecked_after_repair() {
    Bytes original = cluster.contents().get(cluster.keys.primary());
    n1.state = n1.state.withoutPrimaryRole();
    cluster.damages(cluster.keys.primary());
    n1.does(new SendHeartbeat());
    assertThat(n1.state.lease().isLive(n1.context.reading())).isTrue();
    StoreFixture.commit(cluster.store, transaction -> transaction.set(cluster.keys.primary(), original));
    n1.does(new SendHeartbeat());
    assertThat(cluster.registry().primary().holder()).isEmpty();
  }

  @Test
  void a_damaged_primary_record_does_not_depose_the_primary() {
    cluster.damages(cluster.keys.primary());
    n1.does(new SendHeartbeat());
    assertThat(n1.isPrimary()).isTrue();
  }

  @Test
  void the_heartbeat_counter_restarts_if_the_stored_one_belongs_to_another_incarnation() {
    StoreFixture.commit(cluster.store,
        transaction -> transaction.set(cluster.keys.heartbeat(n2.id), new Heartbeat(99, 7).encode()));
    n2.does(new SendHeartbeat());
    assertThat(cluster.registry().heartbeat(n2.id)).contains(new Heartbeat(n2.state.incarnation(), 1));
  }
}
