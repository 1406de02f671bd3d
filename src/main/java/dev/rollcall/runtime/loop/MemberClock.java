package dev.rollcall.runtime.loop;

import dev.rollcall.timing.Backoff;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * A member's monotonic clock, and the jitter that keeps members from acting in lockstep. Thread-safe.
 *
 * @param longestBackoff the maximum backoff before a step is retried
 * @param random supplies numbers from 0 (inclusive) to 1 (exclusive)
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

  public Backoff saturatingBackoff(Duration longest) {
    return Backoff.saturating(FIRST_PAUSE, longest, random);
  }

  /** Returns a random duration between 0.5 and 1.5 times the given one. */
  public Duration about(Duration time) {
    return time.dividedBy(2).plus(upTo(time));
  }

  public Duration upTo(Duration time) {
    return Duration.ofNanos((long) (TimeUnit.NANOSECONDS.convert(time) * random.getAsDouble()));
  }

  /**
   * Returns the delay before the next fallback poll, which catches changes that a watch missed. All members see a
   * change at once, so jitter shortens the delay to spread out their polls.
   */
  public Duration refresh(Duration longest) {
    return longest.minus(upTo(longest.dividedBy(4)));
  }
}
