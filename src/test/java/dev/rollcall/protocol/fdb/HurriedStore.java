package dev.rollcall.protocol.fdb;

import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** A store wrapper that gives random transactions a very short timeout, to provoke unknown outcomes. */
final class HurriedStore extends ForwardingStore {
  private static final int MAX_TIMEOUT_MILLIS = 12;

  private final Random random;

  HurriedStore(Store store, Random random) {
    super(store);
    this.random = random;
  }

  @Override
  public Transaction begin() {
    return random.nextInt(4) == 0 ? delegate.begin(Duration.ofMillis(1 + random.nextInt(MAX_TIMEOUT_MILLIS)))
        : delegate.begin();
  }

  @Override
  public Transaction begin(Duration timeout) {
    return begin();
  }

  /** Disables speculative transactions (on a cached read version), which would bypass the injected timeouts. */
  @Override
  public Optional<Transaction> beginSpeculative(Duration timeout) {
    return Optional.empty();
  }
}
