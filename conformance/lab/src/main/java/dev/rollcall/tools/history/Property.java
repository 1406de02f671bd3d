package dev.rollcall.tools.history;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a member promises its application, named as in the specification. */
public enum Property {
  /** From the start callback to the return of the stop callback, unless the lease expired or the drain timed out. */
  WORKS_ONLY_WHILE_PLACED,
  /** What {@code runs}, {@code isLeader} and {@code fence} show is true, with no exception. */
  RUNS_ONLY_WHILE_PLACED,
  STARTS_ONLY_UNDER_LEASE,
  /** Each start that returns is followed by one stop, for the same epoch. */
  CALLBACKS_ALTERNATE,
  /** Only a factory repeats an epoch, and only after an expiry. */
  EPOCHS_RISE,
  /** A factory's worker does not outlast an expiry. A history has no time, so this is checked at rest. */
  STOPS_WITH_LEASE,
  FUTURES_TELL_THE_TRUTH,
  NOTHING_STARTS_AFTER_CLOSE,
  /** At rest, whatever the store places at a member runs there. */
  NOTHING_LEFT_BEHIND,
  LAST_REQUEST_WINS,
  FUTURES_COMPLETE,
  /** By {@code leaseLost}, which alternates with {@code leaseRegained}. */
  EVERY_EXPIRY_IS_REPORTED,
  /** A lock has at most one holder with {@code isHeld}, and at each member at most one that is not closed. */
  SINGLE_HOLDER;

  @Override
  public String toString() {
    return Stream.of(name().split("_")).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
