package dev.rollcall.tools.faults;

import static dev.rollcall.tools.mutants.MutantFactory.withStoreWrapper;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.InstrumentedSystem;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.replay.RuleViolation;
import dev.rollcall.conformance.replay.StepCheck.Transactional;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.tools.harness.InterceptedStore;
import dev.rollcall.tools.membership.ClusterAdapter;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.TwoNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests heartbeats of n2 after n1 has given up the primary role. They read that record without a conflict. */
class SnapshotCheckTest {
  private static final Map<String, Value> N1 = Map.of("p", Value.of("n1"));
  private static final Map<String, Value> N2 = Map.of("p", Value.of("n2"));
  private static final Keys KEYS = new Keys("replay");

  private static ExplorableSystem afterResignation(ExplorableSystem.Factory factory) {
    Trace trace = TwoNodes.join();
    ExplorableSystem system = factory.start(trace.header(), trace.states().get(0));
    system.perform("NodeJoin", N1);
    system.perform("NodeJoin", N2);
    system.perform("NodeLeave", N1);
    return system;
  }

  private static List<String> readOutdated(ExplorableSystem system) {
    return ((ClusterAdapter) system).driver().cluster().shared().outdatedReads().keys();
  }

  @Test
  void an_outdated_read_that_makes_no_difference_is_not_reported() {
    try (ExplorableSystem system = afterResignation(new MembershipFactory())) {
      system.perform("SendHeartbeat", N2);
      assertThat(readOutdated(system)).isNotEmpty();
      assertThat(((Transactional) system).outdatedReads(Optional.empty())).isEmpty();
    }
  }

  @Test
  void an_outdated_read_that_makes_no_difference_during_an_unknown_outcome_is_not_reported() {
    int outdated = 0;
    try (ExplorableSystem system = afterResignation(new MembershipFactory())) {
      // Under a failure, only a sample of the states offers the outdated snapshot. Each round leads to a new state.
      for (int round = 0; round < 200; round++) {
        List.of("NodeLeave", "NodeLeaveComplete", "NodeJoin").forEach(action -> system.perform(action, N2));
        Object before = system.snapshot();
        system.performUnder(StoreFault.UNKNOWN_NOT_COMMITTED, "SendHeartbeat", N1,
            () -> system.perform("NodeJoin", N2));
        outdated += readOutdated(system).size();
        assertThat(((Transactional) system).outdatedReads(Optional.of(before))).isEmpty();
      }
    }
    assertThat(outdated).isPositive();
  }

  @Test
  void a_step_that_could_commit_on_an_outdated_snapshot_reads_it_also_in_states_outside_the_sample() {
    try (ExplorableSystem system = afterResignation(new MembershipFactory())) {
      ((InstrumentedSystem) system).sampleOwnChecks();
      for (int round = 0; round < 3; round++) {
        assertThat(system.perform("SendHeartbeat", N2)).isEqualTo(StepResult.performed());
        assertThat(readOutdated(system)).containsExactly("cluster/replay/primary");

        system.perform("NodeJoinComplete", N2);
        system.perform("NodeLeaveComplete", N1);
        system.perform("NodeJoin", N1);
        system.perform("NodeJoinComplete", N1);
        system.perform("ElectPrimary", N1);
        assertThat(system.perform("NodeLeave", N1)).isEqualTo(StepResult.performed());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 10, 10", "true, 0, 2"})
  void a_step_that_must_retry_reads_the_outdated_snapshot_in_every_state_unless_the_system_samples(
      boolean samples, int min, int max) {
    AtomicInteger granted = new AtomicInteger();
    ExplorableSystem.Factory counting = withStoreWrapper(new MembershipFactory(), store -> new ForwardingStore(store) {
      @Override
      public Optional<Transaction> beginSpeculative(Duration timeout) {
        Optional<Transaction> speculative = super.beginSpeculative(timeout);
        speculative.ifPresent(_ -> granted.incrementAndGet());
        return speculative;
      }
    });

    try (ExplorableSystem system = afterResignation(counting)) {
      if (samples) {
        ((InstrumentedSystem) system).sampleOwnChecks();
      }
      system.perform("SendHeartbeat", N2);
      granted.set(0);
      // Each heartbeat reads the one before it, with a conflict.
      for (int i = 0; i < 10; i++) {
        system.perform("SendHeartbeat", N2);
      }
    }

    assertThat(granted).hasValueBetween(min, max);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_step_must_be_right_on_the_outdated_snapshot_and_on_current_data(boolean isWrongIfVacant) {
    AtomicBoolean isFlawed = new AtomicBoolean();
    class RemovesNode extends ForwardingTransaction {
      RemovesNode(Transaction transaction) {
        super(transaction);
      }

      @Override
      protected Bytes get(ReadView view, Bytes key) {
        Bytes value = super.get(view, key);
        if (isFlawed.get() && key.equals(KEYS.primary())
            && PrimaryRecord.decode(key, value).holder().isEmpty() == isWrongIfVacant) {
          clear(KEYS.node(NodeId.of("n1")));
        }
        return value;
      }
    }

    try (ExplorableSystem system = afterResignation(
        withStoreWrapper(new MembershipFactory(), store -> new InterceptedStore(store, RemovesNode::new)))) {
      isFlawed.set(true);
      // The flaw also records no change, which would be reported first.
      assertThatThrownBy(() -> ((ClusterAdapter) system).writes().journalRule()
          .suspendedDuring(() -> system.perform("SendHeartbeat", N2))).isInstanceOf(RuleViolation.class)
          .hasMessageStartingWith(SnapshotCheck.NAME + ": SendHeartbeat ends differently on an outdated snapshot")
          .hasMessageContaining(isWrongIfVacant ? "Left -> Leaving" : "Leaving -> Left");
      assertThat(((Transactional) system).outdatedReads(Optional.empty())).contains("cluster/replay/primary");
    }
  }
}
