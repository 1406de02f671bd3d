package dev.rollcall.runtime.loop;

import java.time.Duration;
import java.util.function.LongSupplier;

/** The time at which a task must next run, on the process's monotonic clock. Not thread-safe. */
public final class Deadline {
  /** An infinite delay. It means that no deadline is set, or that a task waits only for events. */
  public static final long NEVER = Long.MAX_VALUE;

  /** Delays are capped at half the clock's range, so that differences do not overflow. */
  private static final Duration MAX_DELAY = Duration.ofNanos(Long.MAX_VALUE / 2);

  private final LongSupplier clock;
  private boolean set;
  private long atNanos;

  public Deadline(LongSupplier clock) {
    this.clock = clock;
  }

  public void in(Duration time) {
    at(clock.getAsLong(), time);
  }

  /** Sets the deadline relative to a clock reading, which may be in the past. */
  public void at(long sinceNanos, Duration time) {
    set = true;
    atNanos = sinceNanos + (time.compareTo(MAX_DELAY) < 0 ? time : MAX_DELAY).toNanos();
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

  /** Returns whether the deadline is set and is still in the future. */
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
