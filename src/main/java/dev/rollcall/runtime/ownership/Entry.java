package dev.rollcall.runtime.ownership;

/**
 * The ownership state of one actor or election at one member. Immutable. Each component is the variable of the same
 * name in {@code Ownership.tla}, except that {@code intent} is called {@code wish} there, and {@code startedEpoch} is
 * called {@code told}.
 *
 * @param txn the transaction in flight; {@code NONE} during an acquisition or release means that a retry is pending
 * @param doubt whether an earlier attempt of this acquisition or release may have been applied
 * @param held the epoch in which the member owns the actor or election, or 0 if it does not
 * @param ending how the ownership will end, regardless of later requests
 * @param intent the operation that the application requested last
 * @param startedEpoch the epoch that was passed to the start callback, or 0 once the application's work has stopped
 * @param overdue whether a callback has passed its deadline and not returned. It no longer counts as {@code work}
 */
public record Entry(Claim claim, Txn txn, boolean doubt, long held, Ending ending, Intent intent, Request request,
    Work work, long startedEpoch, boolean overdue) {
  /** The initial state: the actor or election is not owned, requested or running. */
  public static final Entry NONE =
      new Entry(Claim.FREE, Txn.NONE, false, 0, Ending.NONE, Intent.NONE, Request.NONE, Work.IDLE, 0, false);

  /** Whether the member owns the actor or election in the store. */
  public enum Claim {
    FREE, ACQUIRING, HELD, RELEASING
  }

  /** The kinds of transactions that acquire or release an actor or election. */
  public enum Txn {
    NONE,
    /** Acquires the actor or election if it is available. */
    ACQUIRE,
    /** Acquires ownership only if the store already lists this member as the host. */
    ADOPT,
    /** Removes the placement, so that the actor or election has no host. */
    VACATE,
    /** Releases the actor, and leaves it to the primary to assign a new host. */
    ABANDON,
    /** Hands the actor over to another member. */
    MOVE
  }

  /** How ownership ends. LEAVE is a leaving member's batched handover; the other values each name a {@link Txn}. */
  public enum Ending {
    NONE, VACATE, ABANDON, MOVE, LEAVE
  }

  /** The operation that the application has requested. */
  public enum Intent { NONE, ACQUIRE, RELEASE, MOVE }

  /** The state of a request's future. */
  public enum Request {
    NONE,
    WAITING,
    /** A transaction has begun since the request was made, and the request is waiting for its result. */
    SENT,
    GRANTED,
    REFUSED,
    UNKNOWN
  }

  /** The state of the application's start and stop callbacks. */
  public enum Work {
    IDLE,
    /** The start callback is queued on an executor, and may still be cancelled. */
    SCHEDULED,
    STARTING,
    RUNNING,
    STOPPING
  }

  /**
   * Returns whether the application may run this actor or lead this election, provided that the lease is valid. TLA+:
   * {@code MayWork}.
   */
  public boolean mayWork() {
    return claim == Claim.HELD && ending == Ending.NONE;
  }

  /**
   * Returns whether the transaction in flight is an acquisition of which no earlier attempt can have been applied. It
   * may therefore be delayed or dropped without leaving a claim in the store.
   */
  public boolean isNewAcquisition() {
    return txn == Txn.ACQUIRE && !doubt;
  }

  /** Returns whether a failed transaction is waiting for its retry. TLA+: {@code IsPaused}. */
  public boolean isPaused() {
    return (claim == Claim.ACQUIRING || claim == Claim.RELEASING) && txn == Txn.NONE;
  }

  /** Returns whether the member is waiting for application code to stop before it releases the actor or election. */
  public boolean isDraining() {
    return claim == Claim.HELD && ending != Ending.NONE && work != Work.IDLE;
  }

  /** Returns whether this member has no claim on the actor or election and runs no application code for it. */
  public boolean isIdle() {
    return claim == Claim.FREE && work == Work.IDLE;
  }
}
