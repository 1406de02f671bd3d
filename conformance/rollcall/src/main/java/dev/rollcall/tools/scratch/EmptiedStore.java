package dev.rollcall.tools.scratch;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Optional;

/**
 * A store that a job uses for a while, and that keeps nothing when it is closed.
 *
 * @param left what becomes of its keys if they cannot be removed
 */
public record EmptiedStore(Store store, String left) implements Store {
  /** How often it is tried to remove the keys, as each try may meet another transaction. */
  private static final int ATTEMPTS = 5;

  /**
   * Checks that the store answers, and closes it if it does not.
   *
   * @throws StoreUnavailableException if the cluster does not answer in time
   */
  public static void requireAnswer(Store store) {
    try (Transaction transaction = store.begin()) {
      transaction.snapshot().get(Bytes.utf8("answers"));
    } catch (RuntimeException e) {
      store.close();
      throw e;
    }
  }

  @Override
  public Transaction begin() {
    return store.begin();
  }

  @Override
  public Transaction begin(Duration timeout) {
    return store.begin(timeout);
  }

  @Override
  public Optional<Transaction> beginSpeculative(Duration timeout) {
    return store.beginSpeculative(timeout);
  }

  /**
   * Removes all that the store holds.
   *
   * @throws StoreUnavailableException if that fails
   */
  public void clear() {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try (Transaction transaction = store.begin()) {
        transaction.clearRange(KeyRange.ALL);
        if (transaction.tryCommit() instanceof CommitOutcome.Committed) {
          return;
        }
      }
    }
    throw new StoreUnavailableException(
        "the keys of this run could not be removed after " + ATTEMPTS + " attempts; " + left);
  }

  @Override
  public void close() {
    try {
      clear();
    } finally {
      store.close();
    }
  }
}
