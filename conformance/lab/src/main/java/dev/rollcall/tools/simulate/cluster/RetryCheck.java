package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.MemberSettings;
import dev.rollcall.runtime.membership.HeartbeatTask;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.text.Durations;
import dev.rollcall.tools.conflicts.CallSite;
import dev.rollcall.tools.history.Guarantee;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;

/**
 * Checks that no member floods the store with retries, by comparing its transactions with those of an idle member.
 *
 * <p>Failed heartbeats and first attempts do not count. A member is not asked which attempts are its first. Instead, a
 * transaction is one if it reads a key that the member has seldom read since the latest cause of new work: a call, a
 * fault, a view or a term. The check does not affect a run. Not thread-safe.
 */
final class RetryCheck {
  private static final int WINDOW_LEASES = 3;
  /** The limit while the only fault is of one kind of key, as a multiple of the idle transactions. */
  private static final int MAX_MULTIPLE_FOR_ONE_KIND = 5;
  /** The limit at any time. Wider faults can make every task retry at once. */
  private static final int MAX_MULTIPLE = 20;
  /** A name has three attempts, and each may be tried at a cached read version first. */
  private static final int FIRST_READS = 6;

  private final Fleet fleet;
  private long causes;

  RetryCheck(Fleet fleet) {
    this.fleet = fleet;
    fleet.afterEachCommit((member, change) -> {
      if (changes(change, fleet.keys().viewNumber()) || changes(change, fleet.keys().primary())) {
        expectNewWork();
      }
    });
  }

  private static boolean changes(FaultyStore.Change change, Bytes key) {
    return !Objects.equals(change.before().get(key), change.after().get(key));
  }

  /** Makes the next attempts of all members count as first attempts. */
  void expectNewWork() {
    causes++;
  }

  /** Returns the store for a new process of this member. */
  Store metered(FleetMember member, Store store) {
    return new Meter(member, store);
  }

  private final class Meter extends ForwardingStore {
    private final FleetMember member;
    /** How many transactions have read each key or range since the latest cause of new work. */
    private final Map<KeyRange, Integer> reads = new HashMap<>();
    private final Limit always = new Limit(MAX_MULTIPLE);
    private final Limit forOneKind = new Limit(MAX_MULTIPLE_FOR_ONE_KIND);
    private long causesSeen;

    Meter(FleetMember member, Store store) {
      super(store);
      this.member = member;
    }

    @Override
    protected Transaction wrap(Transaction transaction) {
      Set<KeyRange> read = new HashSet<>();
      return new ObservedReads(transaction, read::add) {
        private boolean isCommitted;

        @Override
        public CommitOutcome tryCommit() {
          CommitOutcome outcome = super.tryCommit();
          isCommitted = outcome instanceof CommitOutcome.Committed;
          return outcome;
        }

        @Override
        public void close() {
          super.close();
          ended(read, isCommitted);
        }
      };
    }

    private void ended(Set<KeyRange> read, boolean isCommitted) {
      FaultyStore.Faults faults = member.storeFaults();
      if (isFirstAttempt(read) || (!isCommitted && faults.any() && CallSite.isCalledFrom(HeartbeatTask.class))) {
        return;
      }
      always.count(member);
      // A link that throttles read versions is a second fault: each transaction may then begin with an empty commit.
      if (faults.areOfOneKindOfKey() && member.latency().readVersion().isZero()) {
        forOneKind.count(member);
      }
    }

    private boolean isFirstAttempt(Set<KeyRange> read) {
      if (causesSeen != causes) {
        causesSeen = causes;
        reads.clear();
      }
      boolean isFirst = false;
      for (KeyRange range : read) {
        isFirst |= reads.merge(range, 1, Integer::sum) <= FIRST_READS;
      }
      return isFirst;
    }
  }

  private final class Limit {
    private final int multiple;
    /** The times of the counted transactions within the window, oldest first. */
    private final Queue<Duration> times = new ArrayDeque<>();

    Limit(int multiple) {
      this.multiple = multiple;
    }

    void count(FleetMember member) {
      Duration now = fleet.time().now();
      Duration window = member.config().leaseDuration().multipliedBy(WINDOW_LEASES);
      times.add(now);
      while (now.minus(times.element()).compareTo(window) > 0) {
        times.remove();
      }
      MemberSettings settings = member.settings();
      // A member with probes also polls for the peers to probe.
      int polls = fleet.network().hasProbes(member) ? 2 : 1;
      long idle = window.toNanos() / settings.heartbeatInterval().toNanos()
          + polls * (window.toNanos() / settings.pollInterval().toNanos());
      fleet.history().require(times.size() <= multiple * idle, Guarantee.RETRIES_BACK_OFF, () -> member.node()
          + " has run " + times.size() + " transactions since " + VirtualTime.seconds(times.element())
          + " s, besides first attempts and failed heartbeats. That is over " + multiple + " times the " + idle
          + " of an idle member in " + Durations.text(window) + ".\nThe latest is in " + new CallSite()
          + ". Look for work that retries without backoff, or separately for each name.");
    }
  }
}
