package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for conditions, with a timeout that is long enough for an overloaded machine. */
public final class Await {
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final long POLL_NANOS = 2_000_000;

  private Await() {}

  public static void until(String what, BooleanSupplier holds) {
    until(() -> what, holds);
  }

  /** Waits until the condition holds. The description is computed only on a timeout. */
  public static void until(Supplier<String> what, BooleanSupplier holds) {
    within(TIMEOUT, what, holds);
  }

  /** Waits with a shorter timeout. Use it if even faulty code would eventually satisfy the condition. */
  public static void within(Duration limit, Supplier<String> what, BooleanSupplier holds) {
    long end = System.nanoTime() + limit.toNanos();
    while (!holds.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError("timed out waiting until " + what.get());
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** Sleeps for the given time, for example to check that an event does not occur. */
  static void pass(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    until("the time has passed", () -> System.nanoTime() - end >= 0);
  }

  /** Waits until the supplier returns a value, and returns that value. */
  static <T> T present(String what, Supplier<Optional<T>> attempt) {
    List<T> found = new ArrayList<>();
    until(what, () -> attempt.get().map(found::add).isPresent());
    return found.get(0);
  }

  public static <T> T result(CompletableFuture<T> future) throws Exception {
    return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Waits for the latch. An interrupt ends the wait without an exception, so callbacks can use this method. */
  public static void latch(CountDownLatch latch) {
    try {
      assertThat(latch.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as("opened in time").isTrue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
