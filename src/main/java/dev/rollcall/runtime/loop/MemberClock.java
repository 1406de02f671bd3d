package dev.rollcall.runtime.loop;

import dev.rollcall.store.Backoff;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * The monotonic clock of a member, and random times, so that members that start or resume something together do not
 * stay in step. Thread-safe.
 *
 * @param longestBackoff the longest pause before a step is tried again
 * @param random returns numbers from 0 (inclusive) to 1 (exclusive)
 */
public record MemberClock(LongSupplier nanos, Duration longestBackoff, DoubleSupplier random) {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(5);

  public long now() {
    return nanos.getAsLong();
  }

  public Duration since(long thenNanos) {
    return Duration.ofNanos(now() - thenNanos);
  }

  public Deadline deadline() {
    return new Deadline(nanos);
  }

  public Backoff backoff() {
    return backoff(longestBackoff);
  }

  public Backoff backoff(Duration longest) {
    return new Backoff(FIRST_PAUSE, longest, random);
  }

  /** Returns a random time between half and one and a half times this one. */
  public Duration about(Duration time) {
    return time.dividedBy(2).plus(upTo(time));
  }

  public Duration upTo(Duration time) {
    return Duration.ofNanos((long) (TimeUnit.NANOSECONDS.convert(time) * random.getAsDouble()));
  }

  /**
   * Returns how long to wait for a watch before reading what it may have missed: at most this long. The time is random,
   * because a change reaches all members at once, and they should not all read again at once.
   */
  public Duration refresh(Duration longest) {
    return longest.minus(upTo(longest.dividedBy(4)));
  }
}
