package dev.rollcall.tools.membership;

import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A store that misreports the outcome of one writing commit. */
public final class LyingStore extends ForwardingStore {
  private final AtomicInteger honest;
  private final Function<Transaction, CommitOutcome> lie;

  private LyingStore(int honest, Function<Transaction, CommitOutcome> lie) {
    super(new MemoryStore());
    this.honest = new AtomicInteger(honest);
    this.lie = lie;
  }

  /** Returns a store that handles the given number of commits correctly, and then acknowledges one but drops it. */
  public static Store losing(int after) {
    return new LyingStore(after, transaction -> {
      transaction.close();
      return new CommitOutcome.Committed(new Versionstamp(after + 1, 0));
    });
  }

  /**
   * Returns a store that handles the given number of commits correctly, and then applies one but reports a conflict.
   */
  public static Store applyingAConflict(int after) {
    return new LyingStore(after, transaction -> {
      transaction.tryCommit();
      return CommitOutcome.Conflict.INSTANCE;
    });
  }

  @Override
  protected Transaction wrap(Transaction transaction) {
    return new ForwardingTransaction(transaction) {
      @Override
      public CommitOutcome tryCommit() {
        return hasWrites() && honest.getAndDecrement() == 0 ? lie.apply(delegate) : super.tryCommit();
      }
    };
  }

  /** Disables speculative transactions, whose retries would change which commit is misreported. */
  @Override
  public Optional<Transaction> beginSpeculative(Duration timeout) {
    return Optional.empty();
  }

  /** Ignores the timeout, so that a slow machine cannot fail the replay. */
  @Override
  public Transaction begin(Duration timeout) {
    return begin();
  }
}
