package dev.rollcall.runtime;

import dev.rollcall.ClusterMember;
import dev.rollcall.protocol.PrimaryFence;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Starts a member, and reports its joins and its claims to be primary as lines for {@link PrimaryIntervals}. The member
 * is sampled before each commit, so the end of a claim is reported before another process can see it. Thread-safe.
 */
final class ReportingMember {
  static final String JOINED = "joined ";

  /** Two samples of the same lease give slightly different ends, so a smaller extension is not reported. */
  private static final long MIN_EXTENSION_NANOS = 10_000_000;

  private final Consumer<String> report;
  private final RunningMember member;
  private volatile Runnable afterCommit = () -> {};
  private PrimaryFence claimed;
  private long claimedUntil;
  private long incarnation;

  /** @param start starts the member on the store that it is given */
  ReportingMember(Store store, Function<Store, ClusterMember> start, Consumer<String> report) {
    this.report = report;
    this.member = (RunningMember) start.apply(new SampledStore(store));
  }

  ClusterMember api() {
    return member;
  }

  /** Sets a hook that runs after the store has applied a write, and before the member learns the outcome. */
  void afterCommit(Runnable hook) {
    afterCommit = hook;
  }

  /** Reports what has changed since the last sample, and returns the member's fence if it is primary. */
  synchronized Optional<PrimaryFence> sample() {
    ProcessState process = member.process();
    if (process.isRunning() && process.incarnation() != incarnation) {
      incarnation = process.incarnation();
      report.accept(JOINED + member.node() + " " + incarnation);
    }
    Optional<PrimaryFence> before = fence();
    long now = System.nanoTime();
    long until = now + member.leaseLeft().toNanos();
    // The member was primary at the time of the clock reading only if it had the same fence before and after.
    PrimaryFence held = before.equals(fence()) ? before.orElse(null) : null;
    if (claimed != null && !claimed.equals(held)) {
      report.accept(PrimaryIntervals.ended(claimed, now));
    }
    if (held != null && (!held.equals(claimed) || until - claimedUntil > MIN_EXTENSION_NANOS)) {
      report.accept(PrimaryIntervals.made(held, now, until));
      claimedUntil = until;
    }
    claimed = held;
    return Optional.ofNullable(held);
  }

  private Optional<PrimaryFence> fence() {
    return member.fence().map(PrimaryFence.class::cast);
  }

  private final class SampledStore extends ForwardingStore {
    SampledStore(Store store) {
      super(store);
    }

    @Override
    protected Transaction wrap(Transaction transaction) {
      return new ForwardingTransaction(transaction) {
        @Override
        public CommitOutcome tryCommit() {
          if (!hasWrites()) {
            return super.tryCommit();
          }
          sample();
          CommitOutcome outcome = super.tryCommit();
          if (outcome instanceof CommitOutcome.Committed) {
            afterCommit.run();
          }
          return outcome;
        }
      };
    }
  }
}
