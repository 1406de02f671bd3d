package dev.rollcall.tools.history;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A guarantee that a member gives its application. The names match the TLA+ properties, where those exist. */
public enum Property {
  /**
   * An actor stays assigned to its host until its stop callback returns. The exceptions are a lease expiry, a drain
   * timeout and a timed-out start callback.
   */
  WORKS_ONLY_WHILE_PLACED,
  /**
   * A member reports ownership of an actor or election only while the store names that member as the host. This applies
   * to {@code runs}, {@code isLeader} and {@code fence}.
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
  NOTHING_OPENS_AFTER_LEAVE,
  NOTHING_STARTS_AFTER_CLOSE,
  /** Once a worker's successor has opened, no write under its fence commits, even if it was checked before. */
  CLOSED_WORKERS_ARE_FENCED,
  /** In a quiescent cluster, every placed actor or election runs at its host. */
  NOTHING_LEFT_BEHIND,
  LAST_REQUEST_WINS,
  FUTURES_COMPLETE,
  /** Each lease expiry is reported by {@code leaseLost}, which alternates with {@code leaseRegained}. */
  EVERY_EXPIRY_IS_REPORTED,
  /**
   * For each lock, at most one handle in the cluster reports {@code isHeld}. Also, each member has at most one open
   * handle per lock.
   */
  SINGLE_HOLDER,
  /** An open lock stops being held only together with {@code lost()}, which a slow store does not delay. */
  LOSS_IS_TOLD,
  /** Each callback begins with the thread's interrupt flag cleared, even if an earlier callback left it set. */
  CALLBACKS_BEGIN_UNINTERRUPTED,
  /** A worker that reports a failure is eventually closed. */
  FAILED_WORKERS_CLOSE,
  /** A worker's close reason matches the facts: the worker's health, the member's lease and the stored placement. */
  CLOSE_REASON_IS_TRUE,
  /**
   * A worker may still acquire locks while it closes to hand its actor over to another member. But if the whole member
   * is draining, it refuses lock requests immediately. A member that stays never refuses them.
   */
  LOCKS_FOLLOW_LIFECYCLE;

  @Override
  public String toString() {
    return Stream.of(name().split("_")).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
