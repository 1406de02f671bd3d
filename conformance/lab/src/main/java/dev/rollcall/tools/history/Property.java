package dev.rollcall.tools.history;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A guarantee that a member gives its application. A guarantee that is also in the TLA+ specification has the same name
 * there.
 */
public enum Property {
  /**
   * An actor stays assigned to its host until its stop callback returns, unless the host's lease expires, or the drain
   * or the start callback times out.
   */
  WORKS_ONLY_WHILE_PLACED,
  /**
   * If {@code runs}, {@code isLeader} or {@code fence} reports that a member owns an actor or election, the store names
   * that member as the host.
   */
  RUNS_ONLY_WHILE_PLACED,
  STARTS_ONLY_UNDER_LEASE,
  /** Each successful start callback is followed by exactly one stop callback for the same epoch. */
  CALLBACKS_ALTERNATE,
  /**
   * Each start of an actor has a higher epoch than the previous start, except that an actor factory may restart its
   * worker in the same epoch after a lease expiry.
   */
  EPOCHS_RISE,
  /**
   * The workers created by an actor factory are closed when the member's lease expires. Events have no timestamps, so
   * this is checked only at the end of the run.
   */
  STOPS_WITH_LEASE,
  FUTURES_TELL_THE_TRUTH,
  NOTHING_STARTS_AFTER_CLOSE,
  /** In a quiescent cluster, every placed actor or election runs at its host. */
  NOTHING_LEFT_BEHIND,
  LAST_REQUEST_WINS,
  FUTURES_COMPLETE,
  /** Each lease expiry is reported by {@code leaseLost}, which alternates with {@code leaseRegained}. */
  EVERY_EXPIRY_IS_REPORTED,
  /**
   * At most one handle of a lock reports {@code isHeld} in the whole cluster, and each member has at most one unclosed
   * handle of that lock.
   */
  SINGLE_HOLDER,
  /** Each callback begins with the thread's interrupt flag cleared, even if an earlier callback left it set. */
  CALLBACKS_BEGIN_UNINTERRUPTED,
  /** A worker that reports a failure is eventually closed. */
  FAILED_WORKERS_CLOSE,
  /**
   * The reason given for closing an actor's worker is consistent with whether the worker failed, with the member's
   * lease, and with the stored placement.
   */
  CLOSE_REASON_IS_TRUE,
  /**
   * An actor's worker may still acquire a lock while it is being closed for a hand-over to another member. A member
   * that is draining refuses lock requests immediately.
   */
  LOCKS_FOLLOW_LIFECYCLE;

  @Override
  public String toString() {
    return Stream.of(name().split("_")).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
