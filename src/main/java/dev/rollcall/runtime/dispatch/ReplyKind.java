package dev.rollcall.runtime.dispatch;

/** The kinds of futures. The kind alone decides which thread completes a future, and what closing does to it. */
public enum ReplyKind {
  /** The member's {@code join}, {@code leave} and {@code resign}: the listener's executor, after the queued events. */
  MEMBERSHIP(OnClose.CANCEL_PENDING),
  /** The requests for actors, including lookups: {@link Purpose#ACTORS}. */
  REQUEST(OnClose.CANCEL_ALL),
  /** An election's {@code leader}, which the final callbacks can still read: {@link Purpose#ACTORS}. */
  LEADER(OnClose.CANCEL_PENDING),
  /** A request that has waited for an actor's worker: {@link Purpose#HANDLERS}. */
  WORKER(OnClose.CANCEL_ALL),
  /** An election's {@code campaign}: {@link Purpose#ELECTIONS}. */
  CAMPAIGN(OnClose.CANCEL_PENDING),
  /** An election's {@code resign}: {@link Purpose#LOST}. */
  RESIGNATION(OnClose.CANCEL_PENDING),
  /** An asynchronous request for a lock: {@link Purpose#ELECTIONS}. */
  LOCK(OnClose.KEEP),
  /** The loss of a lock: {@link Purpose#LOST}, ahead of the other effects of the state change. */
  LOCK_LOSS(OnClose.KEEP),
  /** A future that the application never sees, so that no stage blocks: the thread that has the result. */
  INTERNAL(OnClose.KEEP);

  enum OnClose {
    /** The request provides its own result. */
    KEEP,
    /** The future is cancelled if it is still incomplete after the final callbacks. */
    CANCEL_PENDING,
    /** In addition, a cancellation replaces any result during the close, which could be a misleading refusal. */
    CANCEL_ALL
  }

  private final OnClose onClose;

  ReplyKind(OnClose onClose) {
    this.onClose = onClose;
  }

  boolean usesRequestThreads() {
    return this == REQUEST || this == LEADER;
  }

  OnClose onClose() {
    return onClose;
  }
}
