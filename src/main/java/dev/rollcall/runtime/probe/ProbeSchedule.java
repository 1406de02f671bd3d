package dev.rollcall.runtime.probe;

import java.util.random.RandomGenerator;

/**
 * Computes the delays between probes of a peer. Jitter spreads the probes out, even if there are many peers or the
 * members started together. Thread-safe if its random generator is.
 *
 * @param intervalNanos the maximum delay
 */
record ProbeSchedule(long intervalNanos, RandomGenerator jitter) {
  private static final long JITTER_DIVISOR = 4;
  /**
   * The probe interval is at least this value times the number of peers. A member therefore sends at most 667 probes a
   * second, which costs 10% of a CPU core.
   */
  static final long NANOS_PER_PEER = 2_000_000;

  /** Returns this schedule, slowed down if probing the given number of peers would exceed the rate limit. */
  ProbeSchedule of(int peers) {
    return new ProbeSchedule(Math.max(intervalNanos, peers * NANOS_PER_PEER), jitter);
  }

  /** Returns the delay before a peer's first probe. It is short, because a candidate for primary awaits the result. */
  long firstPauseNanos(int peers) {
    return jitter.nextLong(peers * NANOS_PER_PEER);
  }

  /** Returns the time between the starts of two probes: a random 75% to 100% of the interval. */
  long pauseNanos() {
    return intervalNanos - jitter.nextLong(intervalNanos / JITTER_DIVISOR + 1);
  }

  /**
   * Returns the delay before rechecking a peer that reported one-way connectivity. The delay gives the peer time to
   * probe this process again.
   */
  long recheckPauseNanos() {
    return intervalNanos / 2;
  }
}
