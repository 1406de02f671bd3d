package dev.rollcall.tools.bench;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import java.time.Duration;
import java.util.Objects;

/** Ends a benchmark whose store has become unavailable. Its members would wait indefinitely. Not thread-safe. */
final class OutageCheck {
  static final Duration INTERVAL = Duration.ofSeconds(2);

  private final Store store;
  private long checkedNanos = System.nanoTime();

  /** @param store must not count its traffic */
  OutageCheck(Store store) {
    this.store = store;
  }

  /** Like {@link #runNow}, unless that has run within the interval. */
  void run() {
    if (System.nanoTime() - checkedNanos >= INTERVAL.toNanos()) {
      runNow();
    }
  }

  /**
   * Reads a key.
   *
   * @throws StoreUnavailableException if the outage outlasts the retries of {@link Store#call}
   */
  void runNow() {
    checkedNanos = System.nanoTime();
    try {
      store.call(transaction -> transaction.snapshot().get(Bytes.utf8("answers")));
    } catch (StoreUnavailableException e) {
      throw new StoreUnavailableException(
          "the measurement was abandoned: " + Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
    }
  }
}
