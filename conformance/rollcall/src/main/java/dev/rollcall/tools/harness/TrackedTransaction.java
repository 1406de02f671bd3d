package dev.rollcall.tools.harness;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reports each key and range that a transaction accesses. A prefetch does not count as an access. Not thread-safe. */
public abstract class TrackedTransaction extends ForwardingTransaction {
  public enum Access { READ, SNAPSHOT_READ, WRITE }

  protected TrackedTransaction(Transaction transaction) {
    super(transaction);
  }

  protected abstract void onKey(Access access, Bytes key);

  protected abstract void onRange(Access access, KeyRange range);

  private Access readOf(ReadView view) {
    return view == delegate ? Access.READ : Access.SNAPSHOT_READ;
  }

  @Override
  protected Bytes get(ReadView view, Bytes key) {
    onKey(readOf(view), key);
    return super.get(view, key);
  }

  @Override
  protected List<Bytes> getAll(ReadView view, List<Bytes> batch) {
    batch.forEach(key -> onKey(readOf(view), key));
    return super.getAll(view, batch);
  }

  @Override
  protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
    onRange(readOf(view), range);
    return super.getRange(view, range, limit, reverse);
  }

  @Override
  public void set(Bytes key, Bytes value) {
    onKey(Access.WRITE, key);
    super.set(key, value);
  }

  @Override
  public void clear(Bytes key) {
    onKey(Access.WRITE, key);
    super.clear(key);
  }

  @Override
  public void clearRange(KeyRange range) {
    onRange(Access.WRITE, range);
    super.clearRange(range);
  }

  @Override
  public void add(Bytes key, long delta) {
    onKey(Access.WRITE, key);
    super.add(key, delta);
  }

  @Override
  public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
    onKey(Access.WRITE, prefix);
    super.setVersionstampedKey(prefix, suffix, value);
  }

  @Override
  public void addReadConflict(KeyRange range) {
    onRange(Access.READ, range);
    super.addReadConflict(range);
  }

  @Override
  public void addReadConflict(Bytes key) {
    onKey(Access.READ, key);
    super.addReadConflict(key);
  }

  @Override
  public void addWriteConflict(KeyRange range) {
    onRange(Access.WRITE, range);
    super.addWriteConflict(range);
  }

  @Override
  public void addWriteConflict(Bytes key) {
    onKey(Access.WRITE, key);
    super.addWriteConflict(key);
  }

  @Override
  public CompletableFuture<Void> watch(Bytes key) {
    onKey(Access.READ, key);
    return super.watch(key);
  }
}
