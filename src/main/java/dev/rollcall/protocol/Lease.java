package dev.rollcall.protocol;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A process's time-limited right to act, measured on its own clocks. A lease starts before the heartbeat that renewed
 * it, so it expires no later than other processes assume. Immutable.
 *
 * <p>The monotonic clock may stop while a machine is suspended, but the wall clock continues. So the lease ends as soon
 * as one of them shows that it has expired. A wall clock that is set back or runs slowly changes nothing, and one that
 * is set forward only ends this lease sooner.
 *
 * <p>TLA+: {@code heartbeatReceived}.
 *
 * @param since the clocks at the beginning of the heartbeat that earned the lease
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
