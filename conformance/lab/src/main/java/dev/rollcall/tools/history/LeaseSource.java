package dev.rollcall.tools.history;

import dev.rollcall.tools.history.Event.Fact;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Where a history learns about a member's lease. Not thread-safe. */
public interface LeaseSource {
  /** Delivers the changes since the previous call, in order. */
  void sample(Consumer<Fact> changes);

  /**
   * The lease as a member on real threads reports it. If the timing is uncertain, the member gets the benefit of the
   * doubt. Simulations use {@link CommittedLease} instead.
   */
  final class Reported implements LeaseSource {
    private final LongSupplier clock;
    private final LongSupplier leaseLeft;
    private boolean hasLease;
    private long endNanos;

    Reported(LongSupplier clock, LongSupplier leaseLeft) {
      this.clock = clock;
      this.leaseLeft = leaseLeft;
    }

    @Override
    public void sample(Consumer<Fact> changes) {
      long before = clock.getAsLong();
      long left = leaseLeft.getAsLong();
      boolean isOverdue = clock.getAsLong() - endNanos >= 0;
      if (hasLease && (left == 0 || isOverdue)) {
        hasLease = false;
        changes.accept(left == 0 && isOverdue ? Fact.LEASE_EXPIRED : Fact.LEASE_BROKEN);
      }
      if (!hasLease && left > 0) {
        hasLease = true;
        changes.accept(Fact.LEASE_VALID);
      }
      endNanos = before + left;
    }
  }
}
