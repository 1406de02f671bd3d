package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.DeadNodeRemoval.Observation;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that a dead node is removed in any state, and that a live node is never removed. */
class DeadNodeRemovalTest {
  private static final int MAX_POLLS = 30;

  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.member("n2");
  /** Never joins; only provides the context for removing n2. */
  private final TestProcess operator = cluster.process("n2");
  private final DeadNodeRemoval removal = new DeadNodeRemoval(operator.context);
  private Duration took = Duration.ZERO;

  /** Advances the removal until the record is deleted or the attempts run out. */
  private Observation removes(DeadNodeRemoval removal, Runnable meanwhile) {
    Observation observation = removal.advance();
    for (int i = 0; i < MAX_POLLS && observation.record().isPresent(); i++) {
      advanceTime(Duration.ofSeconds(2));
      meanwhile.run();
      observation = removal.advance();
    }
    return observation;
  }

  private Observation removes() {
    return removes(removal, () -> {});
  }

  private void advanceTime(Duration time) {
    took = took.plus(time);
    cluster.advance(time);
  }

  @Test
  void a_dead_active_node_is_removed_after_the_failure_timeout() {
    long view = cluster.view().number();
    assertThat(removes().record()).isEmpty();
    assertThat(cluster.state(n2)).isEqualTo(NodeState.LEFT);
    assertThat(cluster.electorate().active()).containsExactly(n1.id);
    assertThat(cluster.view().number()).isEqualTo(view + 1);
    assertThat(took).isGreaterThanOrEqualTo(cluster.config.failureTimeout());
  }

  @Test
  void a_paused_process_is_fenced_after_its_node_is_removed() {
    removes();
    n2.isRefused(new SendHeartbeat(), Refusal.FENCED);
    n2.does(new NodeRecover());
    n2.does(new NodeJoin());
    assertThat(cluster.state(n2)).isEqualTo(NodeState.JOINING);
  }

  @Test
  void removing_a_dead_primary_vacates_the_primary_role() {
    removes(new DeadNodeRemoval(cluster.process("n1").context), () -> {});
    assertThat(cluster.state(n1)).isEqualTo(NodeState.LEFT);
    assertThat(cluster.primary().holder()).isEmpty();
  }

  @Test
  void a_node_already_marked_as_failed_is_removed_without_waiting_for_a_timeout() {
    cluster.member("n3");
    cluster.fallsSilent(n2);
    n1.does(new DetectFailure(), n2);
    n1.does(new MarkNodeFailed(), n2);
    assertThat(removal.advance().record()).isEmpty();
    assertThat(cluster.state(n2)).isEqualTo(NodeState.LEFT);
  }

  @Test
  void dead_joining_and_leaving_nodes_are_removed() {
    TestProcess coming = cluster.joining("n3");
    n2.does(new NodeLeave());
    removes();
    removes(new DeadNodeRemoval(cluster.process("n3").context), () -> {});
    assertThat(cluster.state(n2)).isEqualTo(NodeState.LEFT);
    assertThat(cluster.state(coming)).isEqualTo(NodeState.LEFT);
    assertThat(cluster.view().members()).containsExactly(n1.id);
  }

  @Test
  void a_node_that_sends_heartbeats_is_not_removed() {
    Observation observation = removes(removal, () -> n2.does(new SendHeartbeat()));
    assertThat(observation.watched()).isZero();
    assertThat(cluster.state(n2)).isEqualTo(NodeState.ACTIVE);
  }

  @Test
  void removal_waits_for_the_lease_duration_of_the_removed_node() {
    Duration lease = cluster.config.leaseDuration().multipliedBy(3);
    TestProcess patient =
        cluster.process("n3", new MembershipConfig(lease, lease.multipliedBy(2), 0.01, lease, 1, 4));
    patient.does(new NodeJoin());
    took = Duration.ZERO;
    Observation last = removes(new DeadNodeRemoval(cluster.process("n3").context), () -> {});
    assertThat(last.record()).isEmpty();
    assertThat(took).isGreaterThan(lease);
  }

  @Test
  void dead_node_removal_writes_nothing_while_it_only_polls() {
    MemorySnapshot before = cluster.contents();
    Observation observation = removal.poll();
    for (int i = 0; i < 10; i++) {
      advanceTime(Duration.ofSeconds(2));
      observation = removal.poll();
    }
    assertThat(observation.isDead()).isTrue();
    assertThat(observation.watched()).isEqualTo(took);
    assertThat(cluster.contents()).isEqualTo(before);
  }

  @Test
  void dead_node_removal_restarts_the_failure_timeout_after_a_long_gap_between_polls() {
    removal.poll();
    advanceTime(cluster.config.pollGap().plusNanos(1));
    assertThat(removal.poll().watched()).isZero();
  }

  private DeadNodeRemoval withFault(Fault fault) {
    return new DeadNodeRemoval(operator.contextWith(new ScriptedStore(cluster.store, FaultScript.always(fault))));
  }

  /** Polls until the failure timeout has passed, and then makes one attempt to remove the node. */
  private Observation advances(DeadNodeRemoval removal) {
    for (int i = 0; i < 10; i++) {
      removal.poll();
      advanceTime(Duration.ofSeconds(2));
    }
    return removal.advance();
  }

  @Test
  void dead_node_removal_resolves_an_unknown_commit_outcome_with_its_next_poll() {
    assertThat(advances(withFault(Fault.UNKNOWN_COMMITTED)).record()).isEmpty();
    assertThat(cluster.view().members()).containsExactly(n1.id);
  }

  @Test
  void dead_node_removal_reports_the_node_as_still_active_if_its_transaction_did_not_commit() {
    for (Fault fault : List.of(Fault.UNKNOWN_NOT_COMMITTED, Fault.CONFLICT)) {
      assertThat(advances(withFault(fault)).record()).map(NodeRecord::state).as("%s", fault).contains(NodeState.ACTIVE);
    }
  }

  @Test
  void a_node_that_restarts_during_its_removal_is_not_removed() {
    TestProcess restarted = cluster.process("n2");
    for (int i = 0; i < 10; i++) {
      restarted.polls();
      removal.poll();
      advanceTime(Duration.ofSeconds(2));
    }
    restarted.does(new TakeOver());
    restarted.does(new NodeRecover());
    restarted.does(new NodeJoin());
    assertThat(removal.advance().record()).map(NodeRecord::incarnation).contains(restarted.state.incarnation());
    assertThat(cluster.state(restarted)).isEqualTo(NodeState.JOINING);
  }

  @Test
  void removing_an_unknown_node_changes_nothing() {
    DeadNodeRemoval ofNobody = new DeadNodeRemoval(cluster.process("n9").context);
    MemorySnapshot before = cluster.contents();
    assertThat(ofNobody.advance()).isEqualTo(new Observation(
        Optional.empty(), Optional.empty(), Duration.ZERO, cluster.config.failureTimeout()));
    assertThat(cluster.contents()).isEqualTo(before);
    assertThat(cluster.registry().record(NodeId.of("n9"))).isNull();
  }

  @Test
  void dead_node_removal_throws_during_a_store_outage() {
    MemorySnapshot before = cluster.contents();
    assertThatExceptionOfType(StoreUnavailableException.class).isThrownBy(withFault(Fault.UNAVAILABLE)::advance);
    assertThat(cluster.contents()).isEqualTo(before);
  }

  @Test
  void dead_node_removal_restarts_the_failure_timeout_after_a_failed_poll() {
    removal.poll();
    advanceTime(Duration.ofSeconds(2));
    assertThat(removal.poll().watched()).isPositive();
    operator.withFault(Fault.UNAVAILABLE);
    assertThat(removal.poll().watched()).isZero();
  }
}
