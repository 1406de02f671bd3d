package dev.rollcall.runtime;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;

/** Blocks on a latch without a checked exception, as callbacks must. Awaitility would poll, and ignore interrupts. */
public final class Latches {
  private Latches() {}

  /** Fails after a minute. An interrupt ends the wait, and the thread stays interrupted. */
  public static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(1, MINUTES)).as("opened in time").isTrue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
