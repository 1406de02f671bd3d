package dev.rollcall.store.forwarding;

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

/**
 * Forwards all calls to another transaction. Subclasses override {@link #before} to count, delay or fail operations,
 * and individual methods to see or change their arguments and results. Not thread-safe.
 *
 * <p>Ordinary and snapshot reads both go through the four methods that take a {@link ReadView}, which is
 * {@link #delegate} for an ordinary read. A batch read stays one operation, so a subclass that must see every key
 * overrides both {@code get} and {@code getAll}. {@link #commit} uses this transaction's own {@link #tryCommit}.
 */
public abstract class ForwardingTransaction implements Transaction {
  protected final Transaction delegate;
  private boolean hasWrites;

  /** The kinds of transaction operations. {@code WRITE} includes adding a write conflict. */
  public enum Operation {
    READ, PREFETCH, WRITE, READ_CONFLICT, WATCH, COMMIT
  }

  protected ForwardingTransaction(Transaction delegate) {
    this.delegate = delegate;
  }

  /** Called before each operation is forwarded; throwing prevents it. Not called by {@link #snapshot} or on close. */
  protected void before(Operation operation) {}

  /** Returns whether a write or a write conflict has been forwarded. */
  protected final boolean hasWrites() {
    return hasWrites;
  }

  private Transaction forward(Operation operation) {
    before(operation);
    hasWrites |= operation == Operation.WRITE;
    return delegate;
  }

  @Override
  public final @Nullable Bytes get(Bytes key) {
    return get(delegate, key);
  }

  protected @Nullable Bytes get(ReadView view, Bytes key) {
    before(Operation.READ);
    return view.get(key);
  }

  @Override
  public final List<@Nullable Bytes> getAll(List<Bytes> keys) {
    return getAll(delegate, keys);
  }

  protected List<@Nullable Bytes> getAll(ReadView view, List<Bytes> keys) {
    before(Operation.READ);
    return view.getAll(keys);
  }

  @Override
  public final List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
    return getRange(delegate, range, limit, reverse);
  }

  protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
    before(Operation.READ);
    return view.getRange(range, limit, reverse);
  }

  @Override
  public final void prefetch(Consumer<ReadSet> reads) {
    prefetch(delegate, reads);
  }

  protected void prefetch(ReadView view, Consumer<ReadSet> reads) {
    before(Operation.PREFETCH);
    view.prefetch(reads);
  }

  @Override
  public ReadView snapshot() {
    return new Snapshot(this, delegate.snapshot());
  }

  @Override
  public void set(Bytes key, Bytes value) {
    forward(Operation.WRITE).set(key, value);
  }

  @Override
  public void clear(Bytes key) {
    forward(Operation.WRITE).clear(key);
  }

  @Override
  public void clearRange(KeyRange range) {
    forward(Operation.WRITE).clearRange(range);
  }

  @Override
  public void add(Bytes key, long delta) {
    forward(Operation.WRITE).add(key, delta);
  }

  @Override
  public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
    forward(Operation.WRITE).setVersionstampedKey(prefix, suffix, value);
  }

  @Override
  public void addReadConflict(KeyRange range) {
    forward(Operation.READ_CONFLICT).addReadConflict(range);
  }

  @Override
  public void addReadConflict(Bytes key) {
    forward(Operation.READ_CONFLICT).addReadConflict(key);
  }

  @Override
  public void addWriteConflict(KeyRange range) {
    forward(Operation.WRITE).addWriteConflict(range);
  }

  @Override
  public void addWriteConflict(Bytes key) {
    forward(Operation.WRITE).addWriteConflict(key);
  }

  @Override
  public CompletableFuture<Void> watch(Bytes key) {
    return forward(Operation.WATCH).watch(key);
  }

  @Override
  public void obeyThrottling() {
    delegate.obeyThrottling();
  }

  @Override
  public CommitOutcome tryCommit() {
    return forward(Operation.COMMIT).tryCommit();
  }

  @Override
  public void close() {
    delegate.close();
  }

  private record Snapshot(ForwardingTransaction owner, ReadView view) implements ReadView {
    @Override
    public @Nullable Bytes get(Bytes key) {
      return owner.get(view, key);
    }

    @Override
    public List<@Nullable Bytes> getAll(List<Bytes> keys) {
      return owner.getAll(view, keys);
    }

    @Override
    public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
      return owner.getRange(view, range, limit, reverse);
    }

    @Override
    public void prefetch(Consumer<ReadSet> reads) {
      owner.prefetch(view, reads);
    }
  }
}
