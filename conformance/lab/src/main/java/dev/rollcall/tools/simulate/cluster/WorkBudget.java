package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.tools.conflicts.CallSite;
import dev.rollcall.tools.history.Guarantee;
import java.util.function.LongSupplier;

/**
 * Ends a run whose members never come to rest, which would otherwise hang. An endless loop within one task, such as an
 * endless series of callbacks, shows in the readings of the member's clock. Not thread-safe.
 */
public final class WorkBudget {
  /** About five times what the scenario with the most actors needs. */
  private static final int MAX_READINGS_PER_TASK = 200_000;

  private final Fleet fleet;
  /** Null while there is no budget. */
  private LongSupplier maxWork;
  private long work;
  private boolean isExceeded;

  WorkBudget(Fleet fleet) {
    this.fleet = fleet;
  }

  /** Enforces the budget from now on. Requires {@link VirtualTime#allowSleep}. */
  public void limit(LongSupplier maxTasksAndTransactions) {
    maxWork = maxTasksAndTransactions;
  }

  /** Returns whether the run was aborted. */
  public boolean isExceeded() {
    return isExceeded;
  }

  /** Counts a task or a transaction. */
  void spend() {
    if (maxWork != null && ++work > maxWork.getAsLong()) {
      abort("the members have run " + work + " tasks and transactions, which exceeds the budget");
    }
  }

  /** Returns the monotonic clock for a process of this member. */
  LongSupplier metered(FleetMember member) {
    return new MeteredClock(member);
  }

  /** Fails the run. Never returns, because the caller may be in an endless loop. */
  public void abort(String why) {
    isExceeded = true;
    fleet.violated(Guarantee.COMES_TO_REST, why);
    fleet.time().abort(new IllegalStateException(why));
  }

  private final class MeteredClock implements LongSupplier {
    private final FleetMember member;
    /** The readings since other work began or time passed. */
    private int readings;
    private long seenWork;
    private long seenNanos;

    MeteredClock(FleetMember member) {
      this.member = member;
    }

    @Override
    public long getAsLong() {
      readings = seenWork == work && seenNanos == fleet.time().nowNanos() ? readings + 1 : 0;
      seenWork = work;
      seenNanos = fleet.time().nowNanos();
      if (maxWork != null && readings > MAX_READINGS_PER_TASK) {
        abort("a task of " + member.node() + " does not end, as in an endless series of callbacks. It is in "
            + new CallSite());
      }
      return member.clock().nanos();
    }
  }
}
