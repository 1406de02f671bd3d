package dev.rollcall.store.memory;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A transaction of a {@link DelayedStore}. Like FoundationDB's client, it caches reads and buffers writes. */
final class DelayedTransaction implements Transaction {
  private final Transaction transaction;
  private final DelayedStore.Trips trips;
  private final KeySet cached = new KeySet();
  private final Reads reads;
  private boolean writes;

  DelayedTransaction(Transaction transaction, DelayedStore.Trips trips) {
    this.transaction = transaction;
    this.trips = trips;
    this.reads = new Reads(transaction);
  }

  private final class Reads implements ReadView, ReadSet {
    private final ReadView view;
    private final List<KeyRange> requested = new ArrayList<>();

    Reads(ReadView view) {
      this.view = view;
    }

    @Override
    public @Nullable Bytes get(Bytes key) {
      prefetch(wanted -> wanted.key(key));
      return view.get(key);
    }

    @Override
    public List<@Nullable Bytes> getAll(List<Bytes> keys) {
      prefetch(wanted -> keys.forEach(wanted::key));
      return view.getAll(keys);
    }

    @Override
    public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
      List<KeyValue> entries = view.getRange(range, limit, reverse);
      prefetch(any -> requested.add(MemoryTransaction.covered(range, entries, limit, reverse)));
      return entries;
    }

    @Override
    public void prefetch(Consumer<ReadSet> wanted) {
      requested.clear();
      wanted.accept(this);
      KeySet missing = new KeySet();
      requested.forEach(range -> missing.addExcept(range.begin(), range.end(), cached));
      if (!missing.isEmpty()) {
        trips.read();
        requested.forEach(range -> cached.add(range.begin(), range.end()));
      }
    }

    @Override
    public void key(Bytes key) {
      requested.add(KeyRange.single(key));
    }

    @Override
    public void range(KeyRange range, int limit) {
      requested.add(limit == UNLIMITED ? range
          : MemoryTransaction.covered(range, transaction.snapshot().getRange(range, limit, false), limit, false));
    }
  }

  @Override
  public @Nullable Bytes get(Bytes key) {
    return reads.get(key);
  }

  @Override
  public List<@Nullable Bytes> getAll(List<Bytes> keys) {
    return reads.getAll(keys);
  }

  @Override
  public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
    return reads.getRange(range, limit, reverse);
  }

  @Override
  public void prefetch(Consumer<ReadSet> wanted) {
    reads.prefetch(wanted);
  }

  @Override
  public ReadView snapshot() {
    return new Reads(transaction.snapshot());
  }

  private Transaction write() {
    writes = true;
    return transaction;
  }

  @Override
  public void set(Bytes key, Bytes value) {
    write().set(key, value);
    cached.add(key);
  }

  @Override
  public void clear(Bytes key) {
    write().clear(key);
    cached.add(key);
  }

  @Override
  public void clearRange(KeyRange range) {
    write().clearRange(range);
    cached.add(range.begin(), range.end());
  }

  @Override
  public void add(Bytes key, long delta) {
    write().add(key, delta);
  }

  @Override
  public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
    write().setVersionstampedKey(prefix, suffix, value);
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
    write().addWriteConflict(range);
  }

  @Override
  public void addWriteConflict(Bytes key) {
    write().addWriteConflict(key);
  }

  @Override
  public CompletableFuture<Void> watch(Bytes key) {
    reads.prefetch(wanted -> wanted.key(key));
    return trips.relay(transaction.watch(key));
  }

  @Override
  public CommitOutcome tryCommit() {
    return writes ? trips.commit(transaction) : transaction.tryCommit();
  }

  @Override
  public void close() {
    transaction.close();
  }
}
