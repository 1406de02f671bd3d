package dev.rollcall.tools.bench;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.Versionstamp;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Counts what goes through stores. Bytes are those of keys and values. Thread-safe. */
public final class StoreTraffic {
  private static final int STAMP_BYTES = Versionstamp.LENGTH + Short.BYTES;

  private final LongAdder transactions = new LongAdder();
  private final LongAdder commits = new LongAdder();
  private final LongAdder conflicts = new LongAdder();
  private final LongAdder unknown = new LongAdder();
  private final LongAdder keysRead = new LongAdder();
  private final LongAdder bytesRead = new LongAdder();
  private final LongAdder keysWritten = new LongAdder();
  private final LongAdder bytesWritten = new LongAdder();

  /**
   * The traffic so far. The prefix of a store that shares its key space is not in it.
   *
   * @param commits of transactions that wrote: a store has nothing to do for the others
   * @param unknown commits that may have been applied
   * @param keysWritten by these commits, removed keys and ranges included
   */
  public record Counts(
      long transactions, long commits, long conflicts, long unknown, long keysRead, long bytesRead, long keysWritten,
      long bytesWritten) {
    static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0, 0, 0);

    Counts plus(Counts more) {
      return minus(NONE.minus(more));
    }

    Counts minus(Counts before) {
      return new Counts(transactions - before.transactions, commits - before.commits, conflicts - before.conflicts,
          unknown - before.unknown, keysRead - before.keysRead, bytesRead - before.bytesRead,
          keysWritten - before.keysWritten, bytesWritten - before.bytesWritten);
    }
  }

  Counts counts() {
    return new Counts(transactions.sum(), commits.sum(), conflicts.sum(), unknown.sum(), keysRead.sum(),
        bytesRead.sum(), keysWritten.sum(), bytesWritten.sum());
  }

  /** Returns the traffic while this runs. */
  Counts during(Runnable action) {
    Counts before = counts();
    action.run();
    return counts().minus(before);
  }

  /** Returns a way to the store that is counted here. To close it leaves the store open. */
  Store on(Store store) {
    return new Store() {
      @Override
      public Transaction begin() {
        return new CountedTransaction(store.begin());
      }

      @Override
      public Transaction begin(Duration timeout) {
        return new CountedTransaction(store.begin(timeout));
      }

      @Override
      public Optional<Transaction> beginSpeculative(Duration timeout) {
        return store.beginSpeculative(timeout).map(CountedTransaction::new);
      }

      @Override
      public void close() {}
    };
  }

  /** Reads that are counted; a key that has no value was read, too. A prefetched key counts once, used or not. */
  private class CountedReads implements ReadView, ReadSet {
    private final ReadView reads;
    final Transaction transaction;
    final Set<Bytes> prefetched;

    CountedReads(ReadView reads, Transaction transaction, Set<Bytes> prefetched) {
      this.reads = reads;
      this.transaction = transaction;
      this.prefetched = prefetched;
    }

    private void count(Bytes key, Bytes value, boolean isPrefetch) {
      if (isPrefetch ? prefetched.add(key) : prefetched.isEmpty() || !prefetched.contains(key)) {
        keysRead.increment();
        bytesRead.add(key.length() + (value == null ? 0 : value.length()));
      }
    }

    @Override
    public final Bytes get(Bytes key) {
      Bytes value = reads.get(key);
      count(key, value, false);
      return value;
    }

    @Override
    public final List<Bytes> getAll(List<Bytes> keys) {
      List<Bytes> values = reads.getAll(keys);
      for (int i = 0; i < keys.size(); i++) {
        count(keys.get(i), values.get(i), false);
      }
      return values;
    }

    @Override
    public final List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
      List<KeyValue> entries = reads.getRange(range, limit, reverse);
      entries.forEach(entry -> count(entry.key(), entry.value(), false));
      return entries;
    }

    /** If the store issues the reads, they are repeated on its client's cache to count them. */
    @Override
    public final void prefetch(Consumer<ReadSet> wanted) {
      AtomicBoolean issued = new AtomicBoolean();
      reads.prefetch(wanted.andThen(set -> issued.set(true)));
      if (issued.get()) {
        wanted.accept(this);
      }
    }

    @Override
    public final void key(Bytes key) {
      count(key, transaction.snapshot().get(key), true);
    }

    @Override
    public final void range(KeyRange range, int limit) {
      transaction.snapshot().getRange(range, limit, false).forEach(entry -> count(entry.key(), entry.value(), true));
    }
  }

  /** Counts writes once they are committed. */
  private final class CountedTransaction extends CountedReads implements Transaction {
    private long keys;
    private long bytes;

    CountedTransaction(Transaction transaction) {
      super(transaction, transaction, new HashSet<>());
      transactions.increment();
    }

    private void wrote(long length) {
      keys++;
      bytes += length;
    }

    @Override
    public ReadView snapshot() {
      return new CountedReads(transaction.snapshot(), transaction, prefetched);
    }

    @Override
    public void set(Bytes key, Bytes value) {
      transaction.set(key, value);
      wrote(key.length() + value.length());
    }

    @Override
    public void clear(Bytes key) {
      transaction.clear(key);
      wrote(key.length());
    }

    @Override
    public void clearRange(KeyRange range) {
      transaction.clearRange(range);
      wrote(range.begin().length() + range.end().length());
    }

    @Override
    public void add(Bytes key, long delta) {
      transaction.add(key, delta);
      wrote(key.length() + Long.BYTES);
    }

    @Override
    public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
      transaction.setVersionstampedKey(prefix, suffix, value);
      wrote(prefix.length() + STAMP_BYTES + suffix.length() + value.length());
    }

    @Override
    public void addReadConflict(KeyRange range) {
      transaction.addReadConflict(range);
    }

    @Override
    public void addReadConflict(Bytes key) {
      transaction.addReadConflict(key);
    }

    @Override
    public void addWriteConflict(KeyRange range) {
      transaction.addWriteConflict(range);
    }

    @Override
    public void addWriteConflict(Bytes key) {
      transaction.addWriteConflict(key);
    }

    @Override
    public CompletableFuture<Void> watch(Bytes key) {
      return transaction.watch(key);
    }

    @Override
    public CommitOutcome tryCommit() {
      CommitOutcome outcome = transaction.tryCommit();
      if (outcome instanceof CommitOutcome.Conflict) {
        conflicts.increment();
      } else if (outcome instanceof CommitOutcome.Unknown) {
        unknown.increment();
      } else if (keys > 0) {
        commits.increment();
        keysWritten.add(keys);
        bytesWritten.add(bytes);
      }
      return outcome;
    }

    @Override
    public void close() {
      transaction.close();
    }
  }
}
