package dev.rollcall.runtime.probe;

import static org.assertj.core.api.Assertions.fail;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Polls for a condition that another thread makes true. */
final class Await {
  private static final long LIMIT_NANOS = 30_000_000_000L;
  private static final long PAUSE_NANOS = 1_000_000;

  private Await() {}

  /** Waits until the condition holds, and fails the test after 30 seconds. */
  static void until(String what, BooleanSupplier holds) {
    for (long begun = System.nanoTime(); !holds.getAsBoolean();) {
      if (System.nanoTime() - begun > LIMIT_NANOS) {
        fail("not within 30 s: " + what);
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }
}
