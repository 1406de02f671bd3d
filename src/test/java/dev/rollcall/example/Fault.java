package dev.rollcall.example;

/** The faults under which each sample of the guides on members, elections, locks and actors runs. */
public enum Fault {
  /** The store refuses all nodes until their leases have expired. */
  OUTAGE,
  /** Like {@link #OUTAGE}, but calls wait instead of failing. */
  HANG,
  /** One node stops until another has taken over, and then resumes. */
  PAUSE,
  /** One node stops for good. */
  CRASH,
  /** One node leaves gracefully. */
  LEAVE;

  boolean isOutage() {
    return this == OUTAGE || this == HANG;
  }

  /** Returns whether another node takes over without waiting for the work of the affected one. */
  boolean displaces() {
    return this == PAUSE || this == CRASH;
  }
}
