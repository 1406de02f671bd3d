package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.protocol.ClockReading;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * The clocks of one machine, which may run faster or slower than virtual time. While the machine is suspended, the
 * monotonic clock stops and the wall clock keeps running. Not thread-safe.
 */
public final class MachineClock implements InstantSource {
  private final VirtualTime time;
  private double rate = 1;
  private boolean suspended;
  /** When the readings below were taken, in virtual time: at the last drift change, suspension or resumption. */
  private long sinceNanos;
  private long monotonicNanos;
  private long wallNanos;

  public MachineClock(VirtualTime time) {
    this.time = time;
  }

  public long nanos() {
    return suspended ? monotonicNanos : monotonicNanos + elapsed();
  }

  @Override
  public Instant instant() {
    return Instant.EPOCH.plusNanos(wallNanos + elapsed());
  }

  @Override
  public long millis() {
    return Math.floorDiv(wallNanos + elapsed(), 1_000_000);
  }

  ClockReading reading() {
    return new ClockReading(nanos(), millis());
  }

  private long elapsed() {
    long passed = time.nowNanos() - sinceNanos;
    return rate == 1 ? passed : (long) (passed * rate);
  }

  /** Returns the virtual time at which the monotonic clock will reach the given reading. */
  long virtualTimeOf(long nanos) {
    long left = Math.max(0, nanos - nanos());
    return time.nowNanos() + (rate == 1 ? left : (long) Math.ceil(left / rate));
  }

  /** @param drift how much faster than virtual time the clocks run from now on; 0.01 is one percent */
  void drift(double drift) {
    rebase();
    rate = 1 + drift;
  }

  /** Moves only the wall clock. */
  void step(Duration offset) {
    wallNanos += offset.toNanos();
  }

  void suspend() {
    rebase();
    suspended = true;
  }

  void resume() {
    rebase();
    suspended = false;
  }

  private void rebase() {
    long monotonic = nanos();
    wallNanos += elapsed();
    monotonicNanos = monotonic;
    sinceNanos = time.nowNanos();
  }
}
