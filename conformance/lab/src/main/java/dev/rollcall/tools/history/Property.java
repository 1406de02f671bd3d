package dev.rollcall.tools.history;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A guarantee that a member gives its application. Those that the specification has are named as there. */
public enum Property {
  /** An actor stays placed until its stop callback returns, unless its lease, drain or start times out. */
  WORKS_ONLY_WHILE_PLACED,
  /** A member for which {@code runs}, {@code isLeader} or {@code fence} reports ownership is the stored host. */
  RUNS_ONLY_WHILE_PLACED,
  STARTS_ONLY_UNDER_LEASE,
  /** Each successful start callback is followed by exactly one stop callback for the same epoch. */
  CALLBACKS_ALTERNATE,
  /** Each start has a higher epoch, except that a factory may reopen a worker after the lease has expired. */
  EPOCHS_RISE,
  /** A factory's workers close when the lease expires. Events have no timestamps, so this is checked at the end. */
  STOPS_WITH_LEASE,
  FUTURES_TELL_THE_TRUTH,
  NOTHING_STARTS_AFTER_CLOSE,
  /** In a quiescent cluster, every placed actor or election runs at its host. */
  NOTHING_LEFT_BEHIND,
  LAST_REQUEST_WINS,
  FUTURES_COMPLETE,
  /** Each lease expiry is reported by {@code leaseLost}, which alternates with {@code leaseRegained}. */
  EVERY_EXPIRY_IS_REPORTED,
  /** A lock has at most one holder with {@code isHeld}, and at each member at most one that is not closed. */
  SINGLE_HOLDER,
  /** Each callback begins with a clear interrupt flag, whatever earlier callbacks have left. */
  CALLBACKS_BEGIN_UNINTERRUPTED,
  /** A worker that reports a failure is eventually closed. */
  FAILED_WORKERS_CLOSE,
  /** A worker's close reason agrees with its completion, its member's lease and the stored placement. */
  CLOSE_REASON_IS_TRUE,
  /** A worker that closes for a hand-over may take a lock, and a draining member refuses locks immediately. */
  LOCKS_FOLLOW_LIFECYCLE;

  @Override
  public String toString() {
    return Stream.of(name().split("_")).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
