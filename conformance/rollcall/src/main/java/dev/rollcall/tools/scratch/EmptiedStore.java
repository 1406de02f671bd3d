package dev.rollcall.tools.scratch;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import java.util.Objects;

/** A temporary store that deletes all its keys when it is closed. */
public final class EmptiedStore extends ForwardingStore {
  /** Maximum attempts to delete the keys; each may conflict with another transaction. */
  private static final int ATTEMPTS = 5;

  private final String leftoverHint;

  /** Wraps a store. The hint tells the user where to find leftover keys, and is shown if the cleanup fails. */
  public EmptiedStore(Store delegate, String leftoverHint) {
    super(delegate);
    this.leftoverHint = leftoverHint;
  }

  /**
   * Checks that the store is reachable, and closes it if it is not.
   *
   * @throws StoreUnavailableException if the cluster does not answer in time
   */
  public static void requireReachable(Store store) {
    try (Transaction transaction = store.begin()) {
      transaction.snapshot().get(Bytes.utf8("answers"));
    } catch (StoreUnavailableException e) {
      store.close();
      // The store's message names the key, which means nothing to the user.
      throw new StoreUnavailableException(
          "a test read failed: " + Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
    } catch (RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /**
   * Deletes all keys of the store.
   *
   * @throws StoreUnavailableException if no attempt commits
   */
  public void clear() {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try (Transaction transaction = begin()) {
        transaction.clearRange(KeyRange.ALL);
        if (transaction.tryCommit() instanceof CommitOutcome.Committed) {
          return;
        }
      }
    }
    throw new StoreUnavailableException(
        "the keys of this run could not be removed after " + ATTEMPTS + " attempts; " + leftoverHint);
  }

  @Override
  public void close() {
    try {
      clear();
    } finally {
      super.close();
    }
  }
}
