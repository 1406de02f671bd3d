package dev.rollcall.runtime.dispatch;

import dev.rollcall.PrimaryInfo;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.runtime.ownership.UnderOwner;
import org.jspecify.annotations.Nullable;

/**
 * This member's latest term as primary, as the application sees it. The term ends with the lease, although the process
 * still believes that it is primary until its own thread takes a step. That thread may be blocked on the store, so the
 * end is decided under the owner's lock, by whichever thread notices the expiry. Thread-safe.
 *
 * <p>TLA+: none; it only withholds {@code Claims}, until {@code PrimaryResign} or another step ends the belief.
 */
public final class PrimaryTerm {
  private final Owner owner;
  private final Events events;
  /** Only written under the owner's lock. It outlasts the belief, which can return after an unknown outcome. */
  private volatile Term latest = new Term(0, 0, true);
  /** The term whose {@code primaryElected} is queued or delivered, until its {@code primaryLost} is queued. */
  @UnderOwner
  private @Nullable PrimaryInfo announced;

  private record Term(long incarnation, long number, boolean hasExpired) {
    boolean is(long otherIncarnation, long otherNumber) {
      return incarnation == otherIncarnation && number == otherNumber;
    }
  }

  PrimaryTerm(Owner owner, Events events) {
    this.owner = owner;
    this.events = events;
  }

  /** Begins the term that the process has won, if it is new. Call this after publishing the process's lease. */
  public void follow(ProcessState process) {
    if (process.believesPrimary() && !latest.is(process.incarnation(), process.primaryTerm())) {
      owner.change(() -> latest = new Term(process.incarnation(), process.primaryTerm(), !owner.hasLease()));
    }
  }

  /** Returns whether this member won the term, and its lease has been valid ever since. It may have resigned. */
  public boolean isValid(long incarnation, long term) {
    return owner.underLease(() -> latest.equals(new Term(incarnation, term, false)), false);
  }

  /** Returns whether the process believes that it is primary, in a term that has ended with a lease. */
  public boolean hasExpired(ProcessState process) {
    return latest.equals(new Term(process.incarnation(), process.primaryTerm(), true)) && process.believesPrimary();
  }

  /** Adds {@code primaryElected} for this member's own term to the group, unless that term has already expired. */
  public void announce(PrimaryInfo own, Events.Group group) {
    owner.change(() -> {
      if (latest.equals(new Term(own.incarnation(), own.term(), false))) {
        announced = own;
        group.addAlways("primaryElected", listener -> listener.primaryElected(own));
      }
    });
  }

  /** Queues {@code primaryLost} for the announced term, unless that has been done. */
  @UnderOwner
  public void announceEnd() {
    PrimaryInfo former = announced;
    announced = null;
    if (former != null) {
      owner.later(events.enqueueStop("primaryLost", listener -> listener.primaryLost(former)));
    }
  }

  @UnderOwner
  void leaseLost() {
    latest = new Term(latest.incarnation, latest.number, true);
    announceEnd();
  }
}
