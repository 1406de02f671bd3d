package dev.rollcall.tools.stress;

/** The options of a member's builder that a process may leave at their defaults. Each must be left in a run. */
enum Default {
  /** Otherwise it is zero, so that {@code close()} is a crash. */
  LEAVE_ON_CLOSE,
  /** A member without a factory hosts nothing. */
  ACTOR_FACTORY, PLACEMENT, METRICS, DRAIN, CLOCKS, WARM_UP,
  /** The configuration and the settings. All processes of a cluster leave them, or none does. */
  TIMEOUTS
}
