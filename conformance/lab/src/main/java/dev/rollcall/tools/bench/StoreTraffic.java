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
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Counts store transactions, and the keys and bytes (of keys and values) that they read and write. Thread-safe. */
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
   * A snapshot of the traffic counters. Byte counts exclude the store's key prefix.
   *
   * @param commits successful commits, excluding read-only ones, which cost the store nothing
   * @param unknown commits with an unknown outcome
   * @param keysWritten writes of successful commits, including cleared keys and ranges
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

  /** Runs the action and returns the store traffic during it. */
  Counts during(Runnable action) {
    Counts before = counts();
    action.run();
    return counts().minus(before);
  }

  /** Wraps a store so that its traffic is counted. Closing the wrapper leaves the store open. */
  Store on(Store store) {
    return new ForwardingStore(store) {
      @Override
      protected Transaction wrap(Transaction transaction) {
        return new CountedTransaction(transaction);
      }

      @Override
      public void close() {}
    };
  }

  /** Counts reads, including those of absent keys, and committed writes. A prefetched key counts once, used or not. */
  private final class CountedTransaction extends ForwardingTransaction implements ReadSet {
    private final Set<Bytes> prefetched = new HashSet<>();
    private long pendingKeys;
    private long pendingBytes;

    CountedTransaction(Transaction transaction) {
      super(transaction);
      transactions.increment();
    }

    private void count(Bytes key, Bytes value, boolean isPrefetch) {
      if (isPrefetch ? prefetched.add(key) : prefetched.isEmpty() || !prefetched.contains(key)) {
        keysRead.increment();
        bytesRead.add(key.length() + (value == null ? 0 : value.length()));
      }
    }

    @Override
    protected Bytes get(ReadView view, Bytes key) {
      Bytes value = view.get(key);
      count(key, value, false);
      return value;
    }

    @Override
    protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
      List<Bytes> values = view.getAll(keys);
      for (int i = 0; i < keys.size(); i++) {
        count(keys.get(i), values.get(i), false);
      }
      return values;
    }

    @Override
    protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
      List<KeyValue> entries = view.getRange(range, limit, reverse);
      entries.forEach(entry -> count(entry.key(), entry.value(), false));
      return entries;
    }

    /**
     * Counts prefetched keys by reading them again, which hits the client's cache. Counts nothing if the store ignores
     * prefetches.
     */
    @Override
    protected void prefetch(ReadView view, Consumer<ReadSet> wanted) {
      AtomicBoolean issued = new AtomicBoolean();
      view.prefetch(wanted.andThen(set -> issued.set(true)));
      if (issued.get()) {
        wanted.accept(this);
      }
    }

    @Override
    public void key(Bytes key) {
      count(key, delegate.snapshot().get(key), true);
    }

    @Override
    public void range(KeyRange range, int limit) {
      delegate.snapshot().getRange(range, limit, false).forEach(entry -> count(entry.key(), entry.value(), true));
    }

    private void wrote(long length) {
      pendingKeys++;
      pendingBytes += length;
    }

    @Override
    public void set(Bytes key, Bytes value) {
      super.set(key, value);
      wrote(key.length() + value.length());
    }

    @Override
    public void clear(Bytes key) {
      super.clear(key);
      wrote(key.length());
    }

    @Override
    public void clearRange(KeyRange range) {
      super.clearRange(range);
      wrote(range.begin().length() + range.end().length());
    }

    @Override
    public void add(Bytes key, long delta) {
      super.add(key, delta);
      wrote(key.length() + Long.BYTES);
    }

    @Override
    public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
      super.setVersionstampedKey(prefix, suffix, value);
      wrote(prefix.length() + STAMP_BYTES + suffix.length() + value.length());
    }

    @Override
    public CommitOutcome tryCommit() {
      CommitOutcome outcome = super.tryCommit();
      if (outcome instanceof CommitOutcome.Conflict) {
        conflicts.increment();
      } else if (outcome instanceof CommitOutcome.Unknown) {
        unknown.increment();
      } else if (pendingKeys > 0) {
        commits.increment();
        keysWritten.add(pendingKeys);
        bytesWritten.add(pendingBytes);
      }
      return outcome;
    }
  }
}
