package dev.rollcall.runtime.core;

import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;

/**
 * The store for one batch of new work, whose transactions {@linkplain Transaction#obeyThrottling obey throttling}. If
 * the store is known to be throttled, their writes are held back at once, and the work should wait for
 * {@link Admission}. An answer that needs no write, such as that a lock is held, does not wait. Thread-safe.
 */
public final class NewWorkStore extends ForwardingStore {
  private final Owner owner;
  private final Admission admission;
  private volatile boolean hasHeldBack;

  public NewWorkStore(MemberContext member) {
    super(member.node.store());
    this.owner = member.owner;
    this.admission = member.admission;
  }

  /** Returns whether a step on the given store has this outcome because of throttling. Nothing was written then. */
  public static boolean heldBack(Store store, ActorOutcome outcome) {
    return store instanceof NewWorkStore ofNewWork && ofNewWork.hasHeldBack
        && outcome.equals(new ActorOutcome.Refused(Refusal.STORE_UNAVAILABLE));
  }

  @Override
  protected Transaction wrap(Transaction transaction) {
    if (admission.isThrottled()) {
      return new ReadOnly(transaction);
    }
    transaction.obeyThrottling();
    return new Monitored(transaction);
  }

  private final class ReadOnly extends ForwardingTransaction {
    ReadOnly(Transaction delegate) {
      super(delegate);
    }

    @Override
    public CommitOutcome tryCommit() {
      if (hasWrites()) {
        hasHeldBack = true;
        throw StoreUnavailableException.withoutStackTrace("the store is throttled");
      }
      return super.tryCommit();
    }
  }

  /** Reports its commit, because a commit that takes much longer than the reads is waiting for a read version. */
  private final class Monitored extends ForwardingTransaction {
    private final long beganNanos = owner.nanos();

    Monitored(Transaction delegate) {
      super(delegate);
    }

    @Override
    public CommitOutcome tryCommit() {
      long now = owner.nanos();
      long overdueNanos = now + admission.toleratedNanos(now - beganNanos);
      owner.change(() -> admission.commitBegan(this, overdueNanos));
      try {
        return super.tryCommit();
      } catch (StoreUnavailableException e) {
        if (owner.nanos() - now >= admission.toleratedNanos(0)) {
          hasHeldBack = true;
        }
        throw e;
      } finally {
        owner.change(() -> admission.commitEnded(this));
      }
    }
  }
}
