package dev.rollcall.store;

import java.time.Duration;
import java.util.function.DoubleSupplier;

/**
 * Exponential backoff with full jitter, for transient failures. The upper limit doubles with each failure, and each
 * delay is drawn at random between zero and that limit, so that conflicting transactions are unlikely to collide again.
 * Not thread-safe.
 */
public final class Backoff {
  private static final int MAX_DOUBLINGS = 30;

  private final Duration first;
  private final Duration longest;
  private final DoubleSupplier random;
  private int failures;

  /**
   * Creates a backoff.
   *
   * @param first the maximum delay after the first failure
   * @param longest the maximum delay after any number of failures
   * @param random returns numbers from 0 (inclusive) to 1 (exclusive)
   */
  public Backoff(Duration first, Duration longest, DoubleSupplier random) {
    this.first = first;
    this.longest = longest;
    this.random = random;
  }

  /** Records a failure and returns the delay before the next attempt. */
  public Duration next() {
    double doubled = first.toNanos() * Math.pow(2, failures);
    failures = Math.min(failures + 1, MAX_DOUBLINGS);
    return Duration.ofNanos((long) (Math.min(doubled, (double) longest.toNanos()) * random.getAsDouble()));
  }

  /** Resets the upper limit to its initial value. */
  public void reset() {
    failures = 0;
  }
}
