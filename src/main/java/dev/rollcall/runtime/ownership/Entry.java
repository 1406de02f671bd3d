package dev.rollcall.runtime.ownership;

/**
 * The ownership state of one actor or election at one member. Immutable. Each component is the variable of the same
 * name in {@code Ownership.tla}, except that {@code intent} is {@code wish} and {@code startedEpoch} is {@code told}.
 *
 * @param txn the transaction in flight; {@code NONE} during an acquisition or release means that a retry is pending
 * @param doubt whether an earlier attempt of this acquisition or release may have been applied
 * @param held the epoch of the claim, or 0 if there is none
 * @param ending how the claim will end, regardless of later requests
 * @param intent the operation that the application requested last
 * @param startedEpoch the epoch that was passed to the start callback, or 0 once the work is idle again
 */
public record Entry(Claim claim, Txn txn, boolean doubt, long held, Ending ending, Intent intent, Request request,
    Work work, long startedEpoch) {
  /** The entry of a name for which the member has no claim, request or work. */
  public static final Entry NONE =
      new Entry(Claim.FREE, Txn.NONE, false, 0, Ending.NONE, Intent.NONE, Request.NONE, Work.IDLE, 0);

  /** Whether the member owns the name in the store. */
  public enum Claim { FREE, ACQUIRING, HELD, RELEASING }

  /** The kinds of transactions that acquire or release a name. */
  public enum Txn {
    NONE,
    /** Acquires the name if it is available. */
    ACQUIRE,
    /** Acquires the name only if it is already placed on this member. */
    ADOPT,
    /** Removes the placement, so that the name has no host. */
    VACATE,
    /** Releases the actor for the primary to move. */
    ABANDON,
    /** Hands the actor over to another member. */
    MOVE
  }

  /** How a claim ends: with the {@link Txn} of the same name, or in a handover batch of a leaving member. */
  public enum Ending {
    NONE, VACATE, ABANDON, MOVE, LEAVE
  }

  /** The operation that the application has requested. */
  public enum Intent { NONE, ACQUIRE, RELEASE, MOVE }

  /** The state of a request's future. */
  public enum Request {
    NONE,
    WAITING,
    /** A transaction that began after the request will decide the request's outcome. */
    SENT,
    GRANTED,
    REFUSED,
    UNKNOWN
  }

  /** The state of the application's start and stop callbacks. */
  public enum Work {
    IDLE,
    /** The start callback waits for an executor, and may still be cancelled. */
    SCHEDULED,
    STARTING,
    RUNNING,
    STOPPING
  }

  /** Returns whether the application may work on this name, given a valid lease. TLA+: {@code MayWork}. */
  public boolean mayWork() {
    return claim == Claim.HELD && ending == Ending.NONE;
  }

  /** Returns whether a failed transaction is waiting for its retry. TLA+: {@code IsPaused}. */
  public boolean isPaused() {
    return (claim == Claim.ACQUIRING || claim == Claim.RELEASING) && txn == Txn.NONE;
  }

  /** Returns whether the release of the name is waiting for the application to stop its work. */
  public boolean isDraining() {
    return claim == Claim.HELD && ending != Ending.NONE && work != Work.IDLE;
  }

  /** Returns whether the member has neither a claim nor running work for the name. */
  public boolean isIdle() {
    return claim == Claim.FREE && work == Work.IDLE;
  }
}
