package dev.rollcall.protocol;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A store wrapper that records conflicting reads, snapshot reads and writes. Not thread-safe. */
public final class RecordingStore extends ForwardingStore {
  public final Set<KeyRange> conflictingReads = new LinkedHashSet<>();
  public final Set<KeyRange> snapshotReads = new LinkedHashSet<>();
  public final Set<KeyRange> writes = new LinkedHashSet<>();

  /** The keys that were read and had a value. */
  final Set<Bytes> found = new LinkedHashSet<>();

  /** The total size of the keys and values read. */
  public long bytesRead;

  /** The commit size as FoundationDB counts it: keys, values and the bounds of conflict ranges. */
  public long bytesCommitted;

  /** The total size of prefetched keys and values. Reading a prefetched entry also adds to {@link #bytesRead}. */
  public long bytesPrefetched;

  public int largestValue;

  public RecordingStore(Store store) {
    super(store);
  }

  @Override
  protected Transaction wrap(Transaction transaction) {
    return new RecordingTransaction(transaction);
  }

  private final class RecordingTransaction extends ForwardingTransaction {
    RecordingTransaction(Transaction transaction) {
      super(transaction);
    }

    private Set<KeyRange> readsOf(ReadView view) {
      return view == this.delegate ? conflictingReads : snapshotReads;
    }

    @Override
    protected Bytes get(ReadView view, Bytes key) {
      Bytes value = super.get(view, key);
      read(readsOf(view), KeyRange.single(key), value);
      if (value != null) {
        found.add(key);
      }
      return value;
    }

    @Override
    protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
      List<Bytes> values = super.getAll(view, keys);
      for (int i = 0; i < keys.size(); i++) {
        read(readsOf(view), KeyRange.single(keys.get(i)), values.get(i));
      }
      return values;
    }

    @Override
    protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
      List<KeyValue> entries = super.getRange(view, range, limit, reverse);
      read(readsOf(view), range, null);
      for (KeyValue entry : entries) {
        found.add(entry.key());
        bytesRead += entry.key().length() + entry.value().length();
      }
      return entries;
    }

    @Override
    protected void prefetch(ReadView view, Consumer<ReadSet> reads) {
      super.prefetch(view, reads);
      prefetched(reads);
    }

    @Override
    public CompletableFuture<Void> watch(Bytes key) {
      CompletableFuture<Void> watch = super.watch(key);
      read(conflictingReads, KeyRange.single(key), null);
      return watch;
    }

    @Override
    public void set(Bytes key, Bytes value) {
      super.set(key, value);
      written(KeyRange.single(key), value);
    }

    @Override
    public void add(Bytes key, long delta) {
      super.add(key, delta);
      written(KeyRange.single(key), Bytes.littleEndian(delta));
    }

    @Override
    public void clear(Bytes key) {
      super.clear(key);
      written(KeyRange.single(key), Bytes.EMPTY);
    }

    @Override
    public void clearRange(KeyRange range) {
      super.clearRange(range);
      written(range, Bytes.EMPTY);
    }

    @Override
    public void addReadConflict(Bytes key) {
      super.addReadConflict(key);
      read(conflictingReads, KeyRange.single(key), null);
    }

    @Override
    public void addReadConflict(KeyRange range) {
      throw unrecorded("a read conflict range");
    }

    @Override
    public void addWriteConflict(Bytes key) {
      throw unrecorded("a write conflict key");
    }

    @Override
    public void addWriteConflict(KeyRange range) {
      throw unrecorded("a write conflict range");
    }

    @Override
    public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
      throw unrecorded("a versionstamped key");
    }
  }

  /** Counts all prefetched bytes, because a remote store sends them even if they are never used. */
  private void prefetched(Consumer<ReadSet> reads) {
    try (Transaction transaction = delegate.begin()) {
      reads.accept(new ReadSet() {
        @Override
        public void key(Bytes key) {
          range(KeyRange.single(key), 1);
        }

        @Override
        public void range(KeyRange range, int limit) {
          transaction.getRange(range, limit, false)
              .forEach(entry -> bytesPrefetched += entry.key().length() + entry.value().length());
        }
      });
    }
  }

  private void read(Set<KeyRange> reads, KeyRange range, Bytes value) {
    reads.add(range);
    bytesRead += range.begin().length() + (value == null ? 0 : value.length());
    bytesCommitted += reads == conflictingReads ? ends(range) : 0;
  }

  private void written(KeyRange range, Bytes value) {
    writes.add(range);
    largestValue = Math.max(largestValue, value.length());
    bytesCommitted += ends(range) + range.begin().length() + value.length();
  }

  private static int ends(KeyRange range) {
    return range.begin().length() + range.end().length();
  }

  private static AssertionError unrecorded(String operation) {
    return new AssertionError("the protocol uses " + operation + ", which this store does not record");
  }

  @Override
  public void close() {}
}
