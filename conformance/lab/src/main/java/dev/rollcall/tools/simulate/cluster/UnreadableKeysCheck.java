package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.Complaint;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.tools.conflicts.CallSite;
import dev.rollcall.tools.history.Guarantee;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Checks that a member reports {@code KEYS_UNREADABLE} while some of its work keeps failing to read a kind of key. No
 * list says which kinds a member needs: it needs those that it tries again and again.
 *
 * <p>The report is not due while the member has no lease, or its link has another fault, which may explain the failures
 * too. The check does not affect a run. Not thread-safe.
 */
final class UnreadableKeysCheck extends ForwardingStore {
  /** A member retries within a poll interval, or in its turn. A longer gap begins a new series. */
  private static final int MAX_GAP_POLLS = 3;

  private final SimulatedProcess process;
  private final FleetMember member;
  private final Map<Read, Series> failing = new HashMap<>();

  /** A member times each task and each name separately, so a series consists of equal reads by the same code. */
  private record Read(String kind, KeyRange keys, String site) {}

  /** The times at which the first and the latest of a series of failing reads began. */
  private record Series(Duration first, Duration latest) {}

  /** @param store the store of the member alone, without the process's observer */
  UnreadableKeysCheck(SimulatedProcess process, Store store) {
    super(store);
    this.process = process;
    this.member = process.member();
  }

  @Override
  protected Transaction wrap(Transaction transaction) {
    sample();
    if (member.storeFaults().unreadable().kinds() == 0) {
      return transaction;
    }
    // One read for each transaction is enough, and its call site is expensive.
    AtomicBoolean hasFailed = new AtomicBoolean();
    return new ObservedReads(transaction, range -> {
      if (!hasFailed.get() && isReportDue()) {
        member.storeFaults().unreadable().kindIn(range).ifPresent(kind -> {
          hasFailed.set(true);
          fails(new Read(kind, range, new CallSite().toString()));
        });
      }
    });
  }

  /** Ends all series if the fault is over, or the report is not due. */
  void sample() {
    if (!failing.isEmpty() && !isReportDue()) {
      failing.clear();
    }
  }

  private boolean isReportDue() {
    FaultyStore.Faults faults = member.storeFaults();
    boolean hasOtherFault =
        member.isCut() || faults.anyBesidesUnreadableKeys() || member.latency().readVersion().isPositive();
    return faults.unreadable().kinds() > 0 && process.lease().isValid() && !hasOtherFault;
  }

  private void fails(Read read) {
    Duration now = member.fleet().time().now();
    Duration maxGap = member.settings().pollInterval().multipliedBy(MAX_GAP_POLLS);
    Series series = failing.merge(read, new Series(now, now),
        (earlier, next) -> now.minus(earlier.latest).compareTo(maxGap) > 0 ? next : new Series(earlier.first, now));
    // The first read may hang before it fails, and the member may notice the timeout only at its next attempt.
    Duration bound = member.config().failureTimeout().plus(member.config().stepTimeout()).plus(maxGap);
    if (now.minus(series.first).compareTo(bound) > 0
        && !process.api().health().complainsOf(Complaint.Code.KEYS_UNREADABLE)) {
      member.fleet().violated(Guarantee.UNREADABLE_KEYS_ARE_REPORTED, member.node() + " has failed to read \""
          + read.kind + "\" since " + VirtualTime.seconds(series.first) + " s, but does not report KEYS_UNREADABLE.\n"
          + "The read is in " + read.site + ".");
    }
  }
}
