package dev.rollcall.testkit;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A transaction of a {@link StoreLink}. Reads and the commit cross the link; writes are buffered, as in any client. */
final class LinkedTransaction implements Transaction {
  private final Transaction transaction;
  private final StoreLink.Passage passage;
  private final ReadView reads;
  private boolean writes;

  LinkedTransaction(Transaction transaction, StoreLink.Passage passage) {
    this.transaction = transaction;
    this.passage = passage;
    this.reads = new Reads(transaction, passage);
  }

  private record Reads(ReadView view, StoreLink.Passage passage) implements ReadView {
    @Override
    public @Nullable Bytes get(Bytes key) {
      passage.reach();
      return view.get(key);
    }

    @Override
    public List<@Nullable Bytes> getAll(List<Bytes> keys) {
      passage.reach();
      return view.getAll(keys);
    }

    @Override
    public void prefetch(Consumer<ReadSet> wanted) {
      passage.reach();
      view.prefetch(wanted);
    }

    @Override
    public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
      passage.reach();
      return view.getRange(range, limit, reverse);
    }
  }

  @Override
  public @Nullable Bytes get(Bytes key) {
    return reads.get(key);
  }

  @Override
  public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
    return reads.getRange(range, limit, reverse);
  }

  @Override
  public List<@Nullable Bytes> getAll(List<Bytes> keys) {
    return reads.getAll(keys);
  }

  @Override
  public void prefetch(Consumer<ReadSet> wanted) {
    reads.prefetch(wanted);
  }

  @Override
  public ReadView snapshot() {
    return new Reads(transaction.snapshot(), passage);
  }

  private Transaction write() {
    writes = true;
    return transaction;
  }

  @Override
  public void set(Bytes key, Bytes value) {
    write().set(key, value);
  }

  @Override
  public void clear(Bytes key) {
    write().clear(key);
  }

  @Override
  public void clearRange(KeyRange range) {
    write().clearRange(range);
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
    passage.reach();
    return passage.relay(transaction.watch(key));
  }

  @Override
  public CommitOutcome tryCommit() {
    try {
      return passage.commit(transaction, writes);
    } finally {
      close();
    }
  }

  @Override
  public void close() {
    transaction.close();
    passage.end();
  }
}
