package dev.rollcall.runtime.probe;

import java.util.random.RandomGenerator;

/**
 * Computes the delays between probes of a peer. Jitter keeps the probes of many peers, or of members that started
 * together, from coinciding. As thread-safe as its source of randomness.
 *
 * @param intervalNanos the maximum delay
 */
record ProbeSchedule(long intervalNanos, RandomGenerator jitter) {
  private static final long JITTER_DIVISOR = 4;
  /** The minimum probe interval per probed peer. It limits a member to 667 probes a second, or 10% of a CPU core. */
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
   * Returns the delay before the probe that confirms a peer's report of one-way connectivity. The delay gives the peer
   * time to probe this process again.
   */
  long recheckPauseNanos() {
    return intervalNanos / 2;
  }
}
