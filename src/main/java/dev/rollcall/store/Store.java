package dev.rollcall.store;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A strictly serializable key-value store with byte-string keys and values. Committed transactions appear to execute
 * one at a time, in an order that is consistent with real time and with their {@link Versionstamp}s.
 *
 * <p>Stores are thread-safe. Each {@link Transaction} may be used by one thread at a time. An implementation may
 * block up to its timeout, but must not call a member that uses it.
 *
 * <p>A wrapper of a store should forward {@link #beginSpeculative}, and its transactions {@link ReadView#prefetch}.
 * Otherwise transactions take more round trips.
 */
public interface Store extends AutoCloseable {

  /**
   * Begins a transaction, which the caller must close. It sees every transaction whose commit returned before this
   * call.
   *
   * @throws StoreUnavailableException if the store cannot be reached; a store may defer this exception to a later call
   * @throws IllegalStateException if the store is closed. If it is a {@link StoreClosedException}, members report that
   *     they need a restart
   */
  Transaction begin();

  /**
   * Begins a transaction with a timeout. Once it has elapsed, calls before the commit throw
   * {@link StoreUnavailableException}, and a commit in progress has an {@linkplain CommitOutcome.Unknown unknown}
   * outcome. The default implementation ignores the timeout.
   *
   * @param timeout the time allowed from now until the end of the commit; at least a millisecond
   */
  default Transaction begin(Duration timeout) {
    return begin();
  }

  /**
   * Begins a transaction that reads at the latest version this object has seen, and so saves the round trip for a read
   * version. It sees every commit that this object has confirmed or read, but may miss later commits of other clients.
   * Its reads, except snapshot reads, are known to be current if it writes and commits. Otherwise, repeat the work in a
   * transaction from {@link #begin(Duration)}. If the version is older than {@link StoreLimits#SPECULATION_AGE}, the
   * store first gets a newer one, in a way that is not throttled. The default implementation returns empty.
   *
   * @param timeout as for {@link #begin(Duration)}
   * @return empty if this object has seen no version yet
   */
  default Optional<Transaction> beginSpeculative(Duration timeout) {
    return Optional.empty();
  }

  /**
   * Runs the given work in a transaction and commits it. After a conflict or while the store is unavailable, the work
   * is retried in a new transaction, for up to ten seconds or until the thread is interrupted. The work may therefore
   * run several times, and should have no side effects outside its transaction. In particular, a nested transaction,
   * such as another call of {@code run}, may be committed several times.
   *
   * <p>An interrupt only ends the retries. An attempt ignores it, so a loop of calls needs its own condition to stop.
   *
   * @param work must neither commit nor close the transaction. If it throws anything other than a conflict or an
   *     unavailable store, the exception propagates and nothing is applied
   * @throws OutcomeUnknownException if the outcome of the commit is unknown; the work is not retried, because it could
   *     be applied twice
   * @throws ConflictException if the last attempt conflicted; nothing was applied
   * @throws StoreUnavailableException if the store was unavailable in the last attempt; nothing was applied
   */
  default void run(Consumer<Transaction> work) {
    this.<@Nullable Void>call(transaction -> {
      work.accept(transaction);
      return null;
    });
  }

  /**
   * Runs work that returns a result, with the same retries as {@link #run}.
   *
   * @return the result of the work in the transaction that was committed
   */
  default <T extends @Nullable Object> T call(Function<Transaction, T> work) {
    return new Retries(Retries.TIMEOUT, System::nanoTime).call(this, work);
  }

  /**
   * Releases the store's resources. Open transactions can no longer commit, and pending watches fail with
   * {@link StoreUnavailableException}. Closing a closed store has no effect.
   */
  @Override
  void close();
}
