package dev.rollcall.tools.simulate;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the manual promises to applications. Each guarantee has at least one {@link GuaranteeScenario}. */
enum Guarantee {
  // Actors and elections
  WORKS_ONLY_WHILE_PLACED,
  RUNS_ONLY_WHILE_PLACED,
  STARTS_ONLY_UNDER_LEASE,
  CALLBACKS_ALTERNATE,
  EPOCHS_RISE,
  STOPS_WITH_LEASE,
  WORK_RESUMES,
  STOPS_ONLY_FOR_CAUSE,
  CLOSED_WORKERS_ARE_FENCED,
  NOTHING_OPENS_AFTER_LEAVE,
  FUTURES_TELL_THE_TRUTH,
  FUTURES_COMPLETE,
  LAST_REQUEST_WINS,
  NOTHING_LEFT_BEHIND,
  NOTHING_STARTS_AFTER_CLOSE,
  EVERY_EXPIRY_IS_REPORTED,

  // When two members can overlap
  EXPIRY_UNBLOCKS_OTHERS,
  DRAIN_TIMEOUT_RELEASES,
  START_TIMEOUT_RELEASES,
  SELF_WAIT_RELEASES,
  CLOSED_MEMBER_FAILS_OVER,

  // Ordering and isolation
  EXPIRY_IS_PROMPT,
  TERM_ENDS_IN_ORDER,
  LEASE_EVENTS_KEEP_ORDER,
  ONLY_STARTED_ACTORS_RESUME,
  STOPS_PRECEDE_LEFT,
  CLOSE_RELEASES_ELECTIONS,

  // Locks
  ONE_THREAD_HOLDS,
  ONLY_THE_HOLDERS_FENCE_PASSES,
  LOSS_IS_TOLD,
  NO_LOCK_IS_LEFT_BEHIND,
  NO_THREAD_OVERTAKES,
  FIRST_COME_FIRST_SERVED,
  WAITERS_KEEP_THEIR_PLACE,
  NO_PROCESS_STARVES,
  NO_TRY_WAITS_FOR_THE_HOLDER,
  NO_TRY_GETS_A_STALE_ANSWER,
  EVERY_WAITER_IS_SERVED,

  // Events of members and observers
  SLOW_LISTENER_KEEPS_LEASE,
  CHANGES_ARE_DELIVERED_ONCE,
  SUSPICION_IS_REPORTED,
  VIEW_PRECEDES_ITS_EVENTS,
  CHANGE_MATCHES_THE_STORE,
  PRIMARY_EVENTS_ALTERNATE,
  LEASE_EVENTS_ALTERNATE,
  HEALTH_ISSUES_ARE_REPORTED,
  DROPPED_EVENTS_ARE_COUNTED,
  OBSERVER_GETS_EACH_CHANGE;

  /** Returns the name of the property in the manual. */
  @Override
  public String toString() {
    return Stream.of(name().split("_")).map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
