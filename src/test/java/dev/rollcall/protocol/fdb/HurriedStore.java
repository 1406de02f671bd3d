package dev.rollcall.protocol.fdb;

import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Random;

/** A store wrapper that gives random transactions a very short timeout, to provoke unknown outcomes. */
final class HurriedStore implements Store {
  private static final int MAX_TIMEOUT_MILLIS = 12;

  private final Store store;
  private final Random random;

  HurriedStore(Store store, Random random) {
    this.store = store;
    this.random = random;
  }

  @Override
  public Transaction begin() {
    return random.nextInt(4) == 0 ? store.begin(Duration.ofMillis(1 + random.nextInt(MAX_TIMEOUT_MILLIS)))
        : store.begin();
  }

  @Override
  public void close() {
    store.close();
  }
}
