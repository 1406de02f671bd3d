package dev.rollcall.tools.simulate.cluster;

/** A fault that hits single store calls, watches or callbacks while it is active. The {@link Fleet} counts each hit. */
public enum InjectedFault {
  /** The process pauses just before a store call. */
  NODE_PAUSE,
  SLOW_STORE,
  CONFLICT_COMMITS,
  UNKNOWN_COMMITTED,
  UNKNOWN_NOT_COMMITTED,
  UNKNOWN_COMMITTED_LATER,
  LOSE_WATCHES,
  DELAY_WATCHES,
  FIRE_WATCHES,
  FAIL_WATCHES,
  FAIL_READS,
  HANG_READS,
  SLOW_CALLBACKS,
  FAIL_CALLBACKS,
  REENTER_CALLBACKS,
  HANG_STARTS,
  HANG_DRAINS,
  FAIL_WORKERS,
  CLOSE_FROM
}
