package dev.rollcall.tools.scratch;

import dev.rollcall.conformance.replay.StoreOutageException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.tools.harness.InterceptedStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Turns each failure of a real database into a {@link StoreOutageException}. The implementation would handle the
 * failure itself, by refusing a step or skipping a poll, and the replay would then diverge. The faults of a trace are
 * injected above this store. Not thread-safe.
 */
final class OutageDetector implements Store {
  private final Store store;
  private long commits;

  /** @param store a store that has no other client */
  OutageDetector(Store store) {
    this.store = store;
  }

  @Override
  public Transaction begin() {
    return new Watched(detecting(store::begin));
  }

  @Override
  public Transaction begin(Duration timeout) {
    return new Watched(detecting(() -> store.begin(timeout)));
  }

  /** Speculation can fail on a healthy database. The step is then retried, unless its outcome is unknown. */
  @Override
  public Optional<Transaction> beginSpeculative(Duration timeout) {
    return detecting(() -> store.beginSpeculative(timeout))
        .map(transaction -> InterceptedStore.committingWith(transaction, this::commitKnown));
  }

  @Override
  public void close() {
    runDetecting(store::close);
  }

  private CommitOutcome commitKnown(Transaction transaction) {
    CommitOutcome outcome = transaction.tryCommit();
    if (outcome instanceof CommitOutcome.Unknown) {
      throw new StoreOutageException(new StoreUnavailableException("a commit was not confirmed"));
    } else if (outcome instanceof CommitOutcome.Committed) {
      commits++;
    }
    return outcome;
  }

  private static <T> T detecting(Supplier<T> call) {
    try {
      return call.get();
    } catch (StoreUnavailableException e) {
      throw new StoreOutageException(e);
    }
  }

  private static void runDetecting(Runnable call) {
    try {
      call.run();
    } catch (StoreUnavailableException e) {
      throw new StoreOutageException(e);
    }
  }

  /** Overrides the calls of a step that wait for the database. */
  private final class Watched extends ForwardingTransaction {
    private final long commitsBefore = commits;

    Watched(Transaction transaction) {
      super(transaction);
    }

    @Override
    protected Bytes get(ReadView view, Bytes key) {
      return detecting(() -> view.get(key));
    }

    @Override
    protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
      return detecting(() -> view.getAll(keys));
    }

    @Override
    protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
      return detecting(() -> view.getRange(range, limit, reverse));
    }

    @Override
    protected void prefetch(ReadView view, Consumer<ReadSet> reads) {
      runDetecting(() -> view.prefetch(reads));
    }

    @Override
    public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
      runDetecting(() -> delegate.setVersionstampedKey(prefix, suffix, value));
    }

    /** FoundationDB reports a conflict for a transaction that a stall or a recovery has made too old. */
    @Override
    public CommitOutcome tryCommit() {
      CommitOutcome outcome = detecting(() -> commitKnown(delegate));
      if (outcome instanceof CommitOutcome.Conflict && commits == commitsBefore) {
        throw new StoreOutageException(
            new StoreUnavailableException("a commit was rejected, although there was no other writer"));
      }
      return outcome;
    }
  }
}
