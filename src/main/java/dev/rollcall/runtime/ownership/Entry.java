package dev.rollcall.runtime.ownership;

/**
 * The state of one name at one member. Immutable. Each component is the variable of the same name in {@code
 * Ownership.tla}.
 *
 * @param txn the transaction in flight; none while the claim is being acquired or released means that a retry is due
 * @param doubt whether an earlier try of this acquisition or release may have been applied
 * @param held the epoch of the claim; 0 if there is none
 * @param ending how the claim is to end, whatever is requested later
 * @param intent what the latest request asks for
 * @param startedEpoch the epoch that the start callback was given; 0 once the work is idle again
 */
public record Entry(Claim claim, Txn txn, boolean doubt, long held, Ending ending, Intent intent, Request request,
    Work work, long startedEpoch) {
  /** A name with which the member has nothing to do. */
  public static final Entry NONE =
      new Entry(Claim.FREE, Txn.NONE, false, 0, Ending.NONE, Intent.NONE, Request.NONE, Work.IDLE, 0);

  /** The state towards the store. */
  public enum Claim { FREE, ACQUIRING, HELD, RELEASING }

  /** A transaction on the name. */
  public enum Txn {
    NONE,
    /** Takes the name if it can. */
    ACQUIRE,
    /** Takes the name only if it is placed here already. */
    ADOPT,
    /** Leaves the name without a host. */
    VACATE,
    /** Leaves the actor to the primary. */
    ABANDON,
    /** Gives the actor to another member. */
    MOVE
  }

  /** How a claim ends: with the transaction of the same name, or in a batch of a member that leaves. */
  public enum Ending {
    NONE, VACATE, ABANDON, MOVE, LEAVE
  }

  /** What the application asks for. */
  public enum Intent { NONE, ACQUIRE, RELEASE, MOVE }

  /** The state of a request's future. */
  public enum Request {
    NONE,
    WAITING,
    /** A transaction that began after the request will decide it. */
    SENT,
    GRANTED,
    REFUSED,
    UNKNOWN
  }

  /** The state towards the application. */
  public enum Work {
    IDLE,
    /** The start callback waits for an executor, and may still be cancelled. */
    SCHEDULED,
    STARTING,
    RUNNING,
    STOPPING
  }

  /** Returns whether the name runs here while the lease is valid. TLA+: {@code MayWork}. */
  public boolean mayWork() {
    return claim == Claim.HELD && ending == Ending.NONE;
  }

  /** Returns whether a retry is due. TLA+: {@code IsPaused}. */
  public boolean isPaused() {
    return (claim == Claim.ACQUIRING || claim == Claim.RELEASING) && txn == Txn.NONE;
  }

  /** Returns whether the release waits for the application. */
  public boolean isDraining() {
    return claim == Claim.HELD && ending != Ending.NONE && work != Work.IDLE;
  }

  /** Returns whether the member neither has a claim on the name nor works for it. */
  public boolean isIdle() {
    return claim == Claim.FREE && work == Work.IDLE;
  }
}
