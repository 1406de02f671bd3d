package dev.rollcall.protocol;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A process's time-limited right to act, measured on its own clocks. A lease starts at a clock reading taken before its
 * heartbeat transaction began, so it expires no later than other processes expect. Immutable.
 *
 * <p>The lease expires as soon as either the monotonic clock or the wall clock passes its end. The wall clock is needed
 * because the monotonic clock may stop while a machine is suspended. A wrong wall clock can shorten the lease, but
 * never extend it.
 *
 * <p>TLA+: {@code heartbeatReceived}.
 *
 * @param since the clock reading before the heartbeat transaction
 */
public record Lease(boolean granted, ClockReading since, Duration duration) {
  public static final Lease NONE = new Lease(false, new ClockReading(0, 0), Duration.ZERO);

  public static Lease from(ClockReading since, Duration duration) {
    return new Lease(true, since, duration);
  }

  public boolean isLive(ClockReading now) {
    return leftNanos(now) > 0;
  }

  /** Returns the remaining lease time in nanoseconds, or 0 if the lease has expired. */
  public long leftNanos(ClockReading now) {
    long onWallClock = TimeUnit.MILLISECONDS.toNanos(now.wallMillis() - since.wallMillis());
    long age = Math.max(now.nanos() - since.nanos(), onWallClock);
    return granted ? Math.max(0, duration.toNanos() - age) : 0;
  }
}
