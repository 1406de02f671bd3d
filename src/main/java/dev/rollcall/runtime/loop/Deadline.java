package dev.rollcall.runtime.loop;

import java.time.Duration;
import java.util.function.LongSupplier;

/** The time of the next run, on the process's monotonic clock. Not thread-safe. */
public final class Deadline {
  /** The result of {@link #left} if no time is set, and of a task that does not wait for a time. */
  public static final long NEVER = Long.MAX_VALUE;

  /** Half of what the clock can count, so that differences do not overflow. No wait is this long. */
  private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE / 2);

  private final LongSupplier clock;
  private boolean set;
  private long atNanos;

  public Deadline(LongSupplier clock) {
    this.clock = clock;
  }

  public void in(Duration time) {
    at(clock.getAsLong(), time);
  }

  /** Sets the deadline to this time after an instant of the clock, which may be in the past. */
  public void at(long sinceNanos, Duration time) {
    set = true;
    atNanos = sinceNanos + (time.compareTo(LONGEST) < 0 ? time : LONGEST).toNanos();
  }

  public void now() {
    in(Duration.ZERO);
  }

  public void off() {
    set = false;
  }

  public boolean isSet() {
    return set;
  }

  public boolean isDue() {
    return set && left() == 0;
  }

  /** Returns whether a time is set that has not come yet. */
  public boolean isAhead() {
    return set && left() > 0;
  }

  public Duration past() {
    return Duration.ofNanos(clock.getAsLong() - atNanos);
  }

  /** Returns the nanoseconds until the deadline; 0 if it has passed. */
  public long left() {
    return set ? Math.max(0, atNanos - clock.getAsLong()) : NEVER;
  }
}
