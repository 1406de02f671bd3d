package dev.rollcall.timing;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/**
 * Exponential backoff with full jitter, for transient failures. The upper limit doubles with each failure, and each
 * delay is drawn at random between zero and that limit, so that conflicting transactions are unlikely to collide again.
 * Not thread-safe.
 */
public final class Backoff {
  private static final int MAX_DOUBLINGS = 30;
  /** The upper limit of a saturating backoff grows to this multiple of the longest delay. */
  private static final int SATURATION = 16;

  private final Duration first;
  private final Duration longest;
  private final Duration highestLimit;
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
    this(first, longest, longest, random);
  }

  private Backoff(Duration first, Duration longest, Duration highestLimit, DoubleSupplier random) {
    this.first = first;
    this.longest = longest;
    this.highestLimit = highestLimit;
    this.random = random;
  }

  /**
   * Returns a backoff whose delays converge on {@code longest}, instead of averaging half of it. For the same worst
   * delay, a lasting failure is then retried half as often.
   */
  public static Backoff saturating(Duration first, Duration longest, DoubleSupplier random) {
    return new Backoff(first, longest, longest.multipliedBy(SATURATION), random);
  }

  /** Returns the maximum backoff before a step is retried after a conflict: a tenth of the lease duration. */
  public static Duration longestFor(Duration lease) {
    return lease.dividedBy(10);
  }

  /** Records a failure and returns the delay before the next attempt. */
  public Duration next() {
    Duration limit = doubled(first, failures, highestLimit);
    failures = Math.min(failures + 1, MAX_DOUBLINGS);
    return Duration.ofNanos(
        Math.min(longest.toNanos(), (long) (TimeUnit.NANOSECONDS.convert(limit) * random.getAsDouble())));
  }

  /**
   * Returns {@code first}, doubled the given number of times, but at most {@code longest}. This is the backoff without
   * jitter, for callers that count failures themselves.
   *
   * @throws IllegalArgumentException if {@code times} is negative
   */
  public static Duration doubled(Duration first, int times, Duration longest) {
    if (times < 0) {
      throw new IllegalArgumentException("times is " + times + ", but must not be negative");
    }
    Duration delay = first;
    for (int i = 0; i < times && delay.compareTo(longest) < 0; i++) {
      // Compare before adding, because the sum may overflow.
      delay = delay.compareTo(longest.minus(delay)) < 0 ? delay.plus(delay) : longest;
    }
    return delay.compareTo(longest) < 0 ? delay : longest;
  }

  /** Resets the upper limit to its initial value. */
  public void reset() {
    failures = 0;
  }
}
