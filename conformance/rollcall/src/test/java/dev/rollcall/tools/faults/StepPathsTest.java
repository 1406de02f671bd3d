package dev.rollcall.tools.faults;

import static dev.rollcall.tools.mutants.MutantFactory.withStoreWrapper;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.InstrumentedSystem;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.RuleViolation;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.Settlement;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.tools.harness.InterceptedStore;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.TwoNodes;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests that the checks of a step's other paths pass on the implementation, and fail on a bug in each path. */
class StepPathsTest {
  private static final Map<String, Value> N1 = Map.of("p", Value.of("n1"));

  private final FaultCounts counts = new FaultCounts();

  /** Joins a node, and returns what one of its next steps violates. */
  private String violated(ExplorableSystem.Factory factory, String action) {
    Trace trace = TwoNodes.join();
    try (ExplorableSystem system = factory.start(trace.header(), trace.states().get(0))) {
      system.perform("NodeJoin", N1);
      return ((InstrumentedSystem) system).otherPaths()
          .violatedBy(new ActionInstance(action, N1), system.snapshot(), counts)
          .map(violation -> violation.name() + ": " + violation.explanation()).orElse("");
    }
  }

  private static ExplorableSystem.Factory withSpeculative(UnaryOperator<Transaction> flaw) {
    return withStoreWrapper(new MembershipFactory(), store -> new ForwardingStore(store) {
      @Override
      public Optional<Transaction> beginSpeculative(Duration timeout) {
        return super.beginSpeculative(timeout).map(flaw);
      }
    });
  }

  @Test
  void the_implementation_passes_under_each_kind_of_failure() {
    assertThat(violated(new MembershipFactory(), "NodeLeave")).isEmpty();
    assertThat(violated(new MembershipFactory(), "SendHeartbeat")).isEmpty();
    assertThat(StoreFault.Kind.values()).allMatch(kind -> counts.total(kind) > 0);
  }

  @Test
  void an_outage_that_is_taken_for_an_answer_while_an_outcome_is_resolved_is_detected() {
    Settlement guessing = new Settlement((attempt, receipt) -> {
      try {
        return Settlement.APPLIED.test(attempt, receipt);
      } catch (StoreUnavailableException e) {
        return true;
      }
    });
    assertThat(violated(new MembershipFactory(Protocol.standard().with(guessing)), "NodeLeave"))
        .startsWith(StepPaths.ONCE).contains("[UNKNOWN_NOT_COMMITTED, UNAVAILABLE at store call 0");
  }

  @Test
  void a_speculative_commit_that_is_repeated_after_an_unknown_outcome_is_detected() {
    ExplorableSystem.Factory flawed = withSpeculative(begun -> InterceptedStore.committingWith(begun, transaction -> {
      CommitOutcome outcome = transaction.tryCommit();
      return outcome instanceof CommitOutcome.Unknown ? CommitOutcome.Conflict.INSTANCE : outcome;
    }));
    assertThatThrownBy(() -> violated(flawed, "NodeLeave")).isInstanceOf(RuleViolation.class)
        .hasMessageEndingWith("; injected: [UNKNOWN_COMMITTED]");
  }

  @Test
  void a_failed_empty_commit_that_is_trusted_as_a_read_version_is_detected() {
    ExplorableSystem.Factory flawed = withSpeculative(begun -> new ForwardingTransaction(begun) {
      private boolean isEmptyCommit;

      @Override
      public void addWriteConflict(Bytes key) {
        isEmptyCommit = true;
        super.addWriteConflict(key);
      }

      @Override
      public CommitOutcome tryCommit() {
        CommitOutcome outcome = super.tryCommit();
        return isEmptyCommit ? CommitOutcome.Committed.READ_ONLY : outcome;
      }
    });
    assertThat(violated(flawed, "NodeLeave")).startsWith(StepPaths.ONCE)
        .contains("with empty commits, after an outdated read");
  }

  @Test
  void a_bug_in_the_use_of_empty_commits_is_not_blamed_on_a_second_failure_or_an_outdated_read() {
    // Only an empty commit declares a write conflict.
    ExplorableSystem.Factory flawed = withSpeculative(begun -> new ForwardingTransaction(begun) {
      @Override
      public void addWriteConflict(Bytes key) {
        super.addWriteConflict(key);
        clear(new Keys("replay").heartbeat(NodeId.of("n1")));
      }
    });
    assertThat(violated(flawed, "NodeLeave")).endsWith("effect, with empty commits; injected: [UNKNOWN_COMMITTED]");
  }

  @Test
  void an_undeclared_read_is_detected() {
    Protocol flawed = Protocol.standard().with(new SendHeartbeat() {
      @Override
      public void declareReads(Attempt attempt, ReadSet reads) {
        reads.key(attempt.context().keys().node(attempt.self()));
      }
    });
    assertThat(violated(new MembershipFactory(flawed), "SendHeartbeat")).startsWith(StepPaths.READS_ARE_DECLARED)
        .endsWith("3 round trips, because its declareReads omits cluster/replay/heartbeats/n1, cluster/replay/primary");
  }
}
