package dev.rollcall.store.fdb;

import com.apple.foundationdb.FDBException;
import dev.rollcall.store.StoreUnavailableException;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Tracks a store's pending watches, and frees each watch as soon as it is no longer needed. Thread-safe. */
final class OpenWatches {
  private final Set<CompletableFuture<Void>> pending = ConcurrentHashMap.newKeySet();
  private final Executor executor;

  /** @param executor runs the callers' dependent actions when a watch fires */
  OpenWatches(Executor executor) {
    this.executor = executor;
  }

  /** Wraps a FoundationDB watch in a future that follows the contract of the store interface. */
  @SuppressWarnings("CollectionUndefinedEquality") // The set compares futures by identity, which is intended.
  CompletableFuture<Void> open(CompletableFuture<Void> watch) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    pending.add(result);
    result.whenComplete((fired, failed) -> {
      pending.remove(result);
      watch.cancel(true);
    });
    watch.whenCompleteAsync((fired, failed) -> {
      if (failed == null) {
        result.complete(null);
      } else {
        Throwable cause = failed.getCause();
        result.completeExceptionally(
            translate(failed instanceof CompletionException && cause != null ? cause : failed));
      }
    }, executor);
    return result;
  }

  /**
   * Translates a watch failure. If the watch's transaction ended, the result is a cancellation. Other failures, such as
   * too many watches, remain errors.
   */
  private static Throwable translate(Throwable failed) {
    if (!(failed instanceof FDBException error)) {
      return failed;
    }
    FdbErrors.Meaning meaning = FdbErrors.duringCommit(error.getCode());
    boolean transactionEnded = meaning == FdbErrors.Meaning.CONFLICT || meaning == FdbErrors.Meaning.UNKNOWN
        || error.getCode() == FdbErrors.TRANSACTION_CANCELLED.code()
        || error.getCode() == FdbErrors.OPERATION_CANCELLED.code()
        || error.getCode() == FdbErrors.TRANSACTION_TIMED_OUT.code();
    return transactionEnded ? new CancellationException(error.getMessage()) : FdbErrors.ofRead(error, "watch");
  }

  void failAll() {
    StoreUnavailableException closed = new StoreUnavailableException("the store was closed");
    pending.forEach(watch -> watch.completeExceptionally(closed));
  }
}
