package dev.rollcall.tools.history;

import java.util.HashMap;
import java.util.Map;

/** The state of one process, derived from the history. Points in time are given as event indexes. */
final class Member {
  final Map<Name, Long> runs = new HashMap<>();
  boolean isObserver;
  boolean hostsActors = true;
  boolean hasListener = true;
  boolean hasLease;
  /**
   * The index of the latest event at which the lease may have been invalid. Meaningful only while the lease is valid.
   */
  int leaselessAt;
  /** The index of the latest event that showed an expiry, or the end of the process. */
  int expiredAt;
  boolean isLossReported;
  boolean isLossReportDue;
  /** From a call of {@code leave} until the node is Active again, or until the next call of {@code join}. */
  boolean hasCalledLeave;
  /** From a call of {@code leave} until it is cancelled, or until a later join has completed. */
  boolean isLeaving;
  boolean isLeaveOverdue;
  int leaveOverdueAt;
  int askedToLeaveAt;
  boolean isOverlapGranted;
  /** For any election or lock. Never reset, because no event shows when a candidacy has left the store. */
  boolean wasCandidate;
  boolean isAskedToClose;
  boolean isCloseInEffect;
  boolean hasCloseReturned;
  boolean isClosed;
  boolean isKilled;

  boolean hasLeaseSince(int position) {
    return hasLease && leaselessAt < position;
  }

  boolean isActive() {
    return hasLease && !isLeaving && !isAskedToClose && !isClosed;
  }

  /**
   * Returns whether a simulated process was killed, but its member has not noticed yet, because its loop is in a
   * store call. A real process would do nothing in this time, so its callbacks and answers prove nothing.
   */
  boolean isDying() {
    return isKilled && !isClosed;
  }
}
