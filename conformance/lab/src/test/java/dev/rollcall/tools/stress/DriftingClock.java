package dev.rollcall.tools.stress;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The monotonic clock and the wall clock of one process, each with an adjustable rate. Thread-safe. */
final class DriftingClock implements LongSupplier, InstantSource {
  private final long originMillis = System.currentTimeMillis();
  private LinearClock monotonic;
  private LinearClock wall;

  /** A clock that starts from {@code nanos} at the real time {@code sinceNanos}, and advances at {@code rate}. */
  private record LinearClock(long sinceNanos, long nanos, double rate) {
    long at(long now) {
      return nanos + (long) ((now - sinceNanos) * rate);
    }
  }

  /** Creates clocks that run at the rate of real time. */
  DriftingClock() {
    long now = System.nanoTime();
    monotonic = new LinearClock(now, now, 1);
    wall = new LinearClock(now, 0, 1);
  }

  /** Sets the rates of both clocks. A monotonic rate of 0 simulates a suspended machine. */
  synchronized void run(double monotonicRate, double wallRate) {
    long now = System.nanoTime();
    monotonic = new LinearClock(now, monotonic.at(now), monotonicRate);
    wall = new LinearClock(now, wall.at(now), wallRate);
  }

  @Override
  public synchronized long getAsLong() {
    return monotonic.at(System.nanoTime());
  }

  @Override
  public synchronized Instant instant() {
    return Instant.ofEpochMilli(originMillis + TimeUnit.NANOSECONDS.toMillis(wall.at(System.nanoTime())));
  }
}
