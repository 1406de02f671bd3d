package dev.rollcall.tools.faults;

import dev.rollcall.Refusal;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.OtherPaths;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.RuleViolation;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.DelayedStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.tools.harness.InterceptedStore;
import dev.rollcall.tools.harness.ProcessDriver;
import dev.rollcall.tools.harness.SharedStore;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Reruns an enabled step on the code paths that the runtime uses to save time: prefetched reads, a speculative (cached)
 * read version, and read versions obtained from empty commits. Not thread-safe.
 *
 * <p>It also injects sequences of two failures. The second failure hits the transaction that follows the first one.
 * That transaction is a retry of the step, the resolution of its outcome, or an empty commit.
 */
public final class StepPaths implements OtherPaths, DelayedStore.Timer {
  /**
   * Property: under any failures, a step either takes effect exactly once, or is refused because of a failure and has
   * no effect.
   */
  static final String ONCE = "OutcomeMatchesEffect";

  private static final DelayedStore.Latency LATENCY = new DelayedStore.Latency(Duration.ofNanos(2), Duration.ZERO);
  private static final StepResult CONFLICT = StepResult.refused(Refusal.CONFLICT.name());
  private static final List<Fault> OF_COMMITS =
      List.of(Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED, Fault.CONFLICT);
  /**
   * The failure sequences. Each begins with a failed commit. Then comes nothing, another failed commit, or an outage at
   * each store call in turn. Single failures come first, so that a pair is blamed only if both are needed.
   */
  private static final List<FaultScript> SCRIPTS = Stream.concat(OF_COMMITS.stream().map(FaultScript::inOrder),
      OF_COMMITS.stream().flatMap(first -> Stream.<FaultScript>concat(
          Stream.of(next -> next == 0 ? first : Fault.unavailableAt((int) next - 1)),
          OF_COMMITS.stream().map(second -> FaultScript.inOrder(first, second)))))
      .toList();

  private final ExplorableSystem system;
  private final ProcessDriver driver;
  private final SimulatedCluster cluster;
  private final Protocol protocol;
  private final IntFunction<Object> localState;
  private int roundTrips;

  private record End(StepResult result, Object state) {}

  private record Run(End end, List<StoreFault> struck, boolean hasReadOutdated) {
    /**
     * @param once the end without failures
     * @param allowed the ends that a failure may cause
     */
    boolean isWrong(End once, List<End> allowed) {
      return !end.equals(once) && (struck.isEmpty() || !allowed.contains(end));
    }
  }

  /**
   * @param localState returns the complete local state of a process, as a value
   */
  public StepPaths(ExplorableSystem system, ProcessDriver driver, Protocol protocol, IntFunction<Object> localState) {
    this.system = system;
    this.driver = driver;
    this.cluster = driver.cluster();
    this.protocol = protocol;
    this.localState = localState;
  }

  @Override
  public Optional<InvariantViolation> violatedBy(ActionInstance step, Object from, FaultCounts counts) {
    // An idempotent step writes no receipt. If its retry conflicts, it may report a conflict although it took effect.
    boolean isRepeatable =
        protocol.actions().stream().anyMatch(each -> each.isRepeatable() && each.name().equals(step.action()));
    SharedStore shared = cluster.shared();
    system.restore(from);
    Object before = stateSeenBy(step);
    // Allow a second round trip if there are failure votes. They refer to more keys, which a process without a view
    // cannot declare in advance.
    int budget = cluster.registry().hasSuspicions() ? 2 : 1;
    roundTrips = 0;
    End once = run(step, from, new DelayedStore(shared.store(), () -> LATENCY, this), false);
    if (roundTrips > budget) {
      UndeclaredReads undeclared = new UndeclaredReads();
      run(step, from, new InterceptedStore(shared.store(), undeclared::tracked), false);
      return Optional.of(new InvariantViolation(READS_ARE_DECLARED, step.step() + " reads in " + roundTrips
          + " round trips, because its declareReads omits " + String.join(", ", undeclared.keys())));
    }
    List<End> allowed = List.of(once, new End(CONFLICT, before), isRepeatable ? new End(CONFLICT, once.state) : once,
        run(step, from, new FailingStore(shared, FailingStore.NEVER, FaultScript.always(Fault.UNAVAILABLE)), false));
    for (boolean isSlow : List.of(false, true)) {
      for (FaultScript script : SCRIPTS) {
        Run run = run(step, from, script, isSlow, isSlow);
        run.struck.forEach(fault -> counts.count(step.action(), fault.kind()));
        if (run.isWrong(once, allowed)) {
          // Blame the failures and the outdated snapshot only if the step is right without them.
          Run blamed = Stream.of(FaultScript.inOrder(), script)
              .flatMap(faults -> Stream.of(false, isSlow).map(isStale -> run(step, from, faults, isSlow, isStale)))
              .filter(each -> each.isWrong(once, allowed)).findFirst().orElse(run);
          String effect = blamed.end.state.equals(before) ? "no"
              : blamed.end.state.equals(once.state) ? "its" : "a wrong";
          return Optional.of(new InvariantViolation(ONCE, step.step() + " ends as " + blamed.end.result + " with "
              + effect + " effect" + (isSlow ? ", with empty commits" : "")
              + (blamed.hasReadOutdated ? ", after an outdated read" : "") + "; injected: " + blamed.struck));
        }
      }
    }
    return Optional.empty();
  }

  private Run run(ActionInstance step, Object from, FaultScript script, boolean isSlow, boolean isStale) {
    // The first transaction is never stale: it could then miss the process's own heartbeat, which no real store allows.
    FailingStore store = new FailingStore(cluster.shared(), isStale ? 1 : FailingStore.NEVER, script);
    try {
      End end = run(step, from, store, isSlow);
      return new Run(end, store.struck(), cluster.shared().outdatedReads().hasOccurred());
    } catch (RuleViolation e) {
      throw e.appending("; injected: " + store.struck());
    }
  }

  private End run(ActionInstance step, Object from, Store store, boolean isSlow) {
    system.restore(from);
    StepResult result = driver.through(store, isSlow, () -> system.perform(step.action(), step.params()));
    return new End(result, stateSeenBy(step));
  }

  /** Returns the store and the local state of the step's process, without the random tokens of receipts. */
  private Object stateSeenBy(ActionInstance step) {
    List<Object> state = new ArrayList<>(List.of(localState.apply(cluster.processOf(step.params()))));
    KeyRange receipts = cluster.keys().receipts();
    cluster.stored().forEach(entry -> state.add(receipts.contains(entry.key()) ? entry.key() : entry));
    return state;
  }

  @Override
  public long nanos() {
    return 0;
  }

  /**
   * Counts the round trips of reads. Only a read sleeps for a whole round trip; beginning and committing sleep twice
   * for half of one.
   */
  @Override
  public void sleep(long nanos) {
    roundTrips += nanos == LATENCY.roundTrip().toNanos() ? 1 : 0;
  }

  @Override
  public void after(long nanos, Runnable action) {
    throw new UnsupportedOperationException("a step sets no watch");
  }
}
