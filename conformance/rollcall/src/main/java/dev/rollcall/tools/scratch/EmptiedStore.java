package dev.rollcall.tools.scratch;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.Optional;

/** A temporary store that deletes all its keys when it is closed. */
public record EmptiedStore(Store store, String left) implements Store {
  /** Maximum attempts to delete the keys; each may conflict with another transaction. */
  private static final int ATTEMPTS = 5;

  /**
   * Checks that the store is reachable, and closes it if it is not.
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
   * Deletes all keys of the store.
   *
   * @throws StoreUnavailableException if no attempt commits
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
