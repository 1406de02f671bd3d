package dev.rollcall.store.memory;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.StoreLimits;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.Versionstamp;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A transaction on a {@link MemoryStore}. Writes go straight to a private version of the store's map, so later reads
 * see them. On commit, that version replaces the store's map, provided that no other transaction has committed
 * meanwhile.
 */
final class MemoryTransaction implements Transaction {

  /** An upper bound for all versionstamps, including those with a suffix. */
  static final Bytes STAMP_END = new Versionstamp(Long.MAX_VALUE, 0xffff).toBytes();

  final MemoryStore.Version start;
  final long begunNanos;
  final KeySet reads = new KeySet();
  final KeySet writes = new KeySet();
  List<KeyWatches.Watch> watches = List.of();

  private static final long MAX_AGE_NANOS = StoreLimits.TRANSACTION_AGE.toNanos();

  private final MemoryStore store;
  private final List<Mutation> mutations = new ArrayList<>(4);

  /** The keys that this transaction has set or cleared. Reading its own writes adds no read conflict. */
  private final KeySet overwritten = new KeySet();

  private List<StampedWrite> stamped = List.of();
  /** The number of versionstamped writes, including those that a clear has discarded. */
  private int stampCount;
  private KeySet unreadable = new KeySet();
  private SortedEntries view;
  private long writtenUpperBound;
  private boolean accessedUnreadable;
  private boolean done;

  private record StampedWrite(Bytes prefix, int number, Bytes suffix, Bytes value) {

    Bytes key(Versionstamp stamp) {
      return prefix.concat(stamp.toBytes()).concat(userVersion(number)).concat(suffix);
    }

    /**
     * Returns the size of this write, including the versionstamp and its offset. The size excludes the write conflict
     * range, because FoundationDB adds that range on the server.
     */
    long bytes() {
      int key = prefix.length() + Versionstamp.LENGTH + Short.BYTES + suffix.length();
      return (long) key + Integer.BYTES + value.length() + Mutation.OVERHEAD;
    }
  }

  MemoryTransaction(MemoryStore store, MemoryStore.Version start, long begunNanos) {
    this.store = store;
    this.start = start;
    this.view = start.entries;
    this.begunNanos = begunNanos;
  }

  @Override
  public @Nullable Bytes get(Bytes key) {
    Bytes value = read(key);
    addReadConflict(key);
    return value;
  }

  @Override
  public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
    List<KeyValue> entries = read(range, limit, reverse);
    KeyRange covered = covered(range, entries, limit, reverse);
    reads.addExcept(covered.begin(), covered.end(), overwritten);
    return entries;
  }

  @Override
  public ReadView snapshot() {
    checkUsable();
    return new ReadView() {
      @Override
      public @Nullable Bytes get(Bytes key) {
        return read(key);
      }

      @Override
      public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
        return read(range, limit, reverse);
      }
    };
  }

  private @Nullable Bytes read(Bytes key) {
    checkKey(key);
    checkAge();
    if (unreadable.contains(key)) {
      accessedUnreadable = true;
      throw new IllegalStateException(
          "key '" + key + "' may equal a key that this transaction versionstamps at its commit");
    }
    return view.get(key);
  }

  private List<KeyValue> read(KeyRange range, int limit, boolean reverse) {
    checkRange(range);
    if (limit < 0) {
      throw new IllegalArgumentException("limit " + limit + " is negative");
    }
    checkAge();
    List<KeyValue> entries = view.range(range, limit, reverse);
    KeyRange covered = covered(range, entries, limit, reverse);
    if (unreadable.intersects(covered.begin(), covered.end())) {
      accessedUnreadable = true;
      throw new IllegalStateException("keys from '" + covered.begin() + "' to '" + covered.end()
          + "' may include a key that this transaction versionstamps at its commit");
    }
    return entries;
  }

  static KeyRange covered(KeyRange range, List<KeyValue> entries, int limit, boolean reverse) {
    if (limit == UNLIMITED || entries.size() < limit) {
      return range;
    }
    Bytes last = entries.get(limit - 1).key();
    return reverse ? new KeyRange(last, range.end()) : new KeyRange(range.begin(), last.successor());
  }

  @Override
  public void set(Bytes key, Bytes value) {
    checkKey(key);
    checkValue(key, value);
    mutate(new Mutation.Put(new KeyValue(key, value)));
    writes.add(key);
    overwritten.add(key);
  }

  @Override
  public void clear(Bytes key) {
    checkKey(key);
    mutate(new Mutation.Clear(key, null));
    writes.add(key);
    overwritten.add(key);
    if (stampCount > 0) {
      clearStamped(KeyRange.single(key));
    }
  }

  @Override
  public void clearRange(KeyRange range) {
    checkRange(range);
    if (range.isEmpty()) {
      return;
    }
    mutate(new Mutation.Clear(range.begin(), range.end()));
    writes.add(range.begin(), range.end());
    overwritten.add(range.begin(), range.end());
    if (stampCount > 0) {
      clearStamped(range);
    }
  }

  /**
   * Discards the versionstamped writes in a cleared range, and makes the range readable again. FoundationDB's client
   * buffers such a write just after the key that it would have with the read version as its versionstamp.
   */
  private void clearStamped(KeyRange cleared) {
    if (!unreadable.intersects(cleared.begin(), cleared.end())) {
      return;
    }
    Versionstamp provisional = new Versionstamp(start.number, 0);
    stamped.removeIf(write -> cleared.contains(write.key(provisional).successor()));
    unreadable = unreadable.without(cleared.begin(), cleared.end());
  }

  @Override
  public void add(Bytes key, long delta) {
    checkKey(key);
    mutate(new Mutation.Add(key, delta));
    writes.add(key);
  }

  private void mutate(Mutation mutation) {
    mutations.add(mutation);
    writtenUpperBound += mutation.bytes();
    view = mutation.applyTo(view);
  }

  @Override
  public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
    checkUsable();
    if (stampCount > 0xffff) {
      throw new IllegalStateException("a transaction has at most 65536 versionstamped keys; prefix '" + prefix + "'");
    }
    Bytes first = prefix.concat(new Versionstamp(start.number, 0).toBytes()).concat(userVersion(0)).concat(suffix);
    checkKey(first);
    checkValue(first, value);
    if (stampCount == 0) {
      stamped = new ArrayList<>(2);
    }
    StampedWrite write = new StampedWrite(prefix, stampCount++, suffix, value);
    stamped.add(write);
    writtenUpperBound += write.bytes();
    unreadable.add(prefix.concat(new Versionstamp(start.number, 0).toBytes()), prefix.concat(STAMP_END));
  }

  private static Bytes userVersion(int number) {
    return Bytes.of((byte) (number >>> 8), (byte) number);
  }

  @Override
  public void addReadConflict(KeyRange range) {
    checkRange(range);
    reads.addExcept(range.begin(), range.end(), overwritten);
  }

  @Override
  public void addReadConflict(Bytes key) {
    checkKey(key);
    if (!overwritten.contains(key)) {
      reads.add(key);
    }
  }

  @Override
  public void addWriteConflict(KeyRange range) {
    checkRange(range);
    writes.add(range.begin(), range.end());
  }

  @Override
  public void addWriteConflict(Bytes key) {
    checkKey(key);
    writes.add(key);
  }

  @Override
  public CompletableFuture<Void> watch(Bytes key) {
    KeyWatches.Watch watch = new KeyWatches.Watch(key, get(key), new CompletableFuture<>());
    if (watches.isEmpty()) {
      watches = new ArrayList<>(2);
    }
    watches.add(watch);
    return watch.future();
  }

  @Override
  public CommitOutcome tryCommit() {
    checkUsable();
    if (accessedUnreadable) {
      throw new IllegalStateException("the transaction has read a range that may include its own versionstamped key");
    }
    if (store.isLimited() && !isReadOnly() && isTooLarge()) {
      close();
      throw new IllegalArgumentException("the transaction's written keys and values and its conflict ranges have "
          + "more than " + StoreLimits.TRANSACTION_BYTES + " bytes; nothing was applied, write less at once");
    }
    CommitOutcome outcome = store.commit(this);
    done = true;
    if (!(outcome instanceof CommitOutcome.Committed)) {
      KeyWatches.cancel(watches);
    }
    return outcome;
  }

  @Override
  public void close() {
    if (!done) {
      done = true;
      store.release(start);
      KeyWatches.cancel(watches);
    }
  }

  /** Checks the transaction size limit. Deduplicating writes is slow, so a cheap upper bound is tested first. */
  private boolean isTooLarge() {
    long budget = StoreLimits.TRANSACTION_BYTES - reads.bytes(KeySet.CONFLICT_OVERHEAD)
        - writes.bytes(KeySet.CONFLICT_OVERHEAD);
    return writtenUpperBound > budget
        && Mutation.bytes(mutations) + stamped.stream().mapToLong(StampedWrite::bytes).sum() > budget;
  }

  boolean isTooOld() {
    return store.nanoTime() - begunNanos > MAX_AGE_NANOS;
  }

  boolean isReadOnly() {
    return writes.isEmpty() && stamped.isEmpty();
  }

  /**
   * Returns the store's contents after committing this transaction on top of version {@code latest}, with versionstamp
   * {@code stamp}.
   */
  SortedEntries applyTo(MemoryStore.Version latest, Versionstamp stamp) {
    SortedEntries entries = view;
    if (latest != start) {
      entries = latest.entries;
      for (Mutation mutation : mutations) {
        entries = mutation.applyTo(entries);
      }
    }
    for (int i = 0; i < stamped.size(); i++) {
      StampedWrite write = stamped.get(i);
      Bytes key = write.key(stamp);
      entries = entries.put(new KeyValue(key, write.value()));
      writes.add(key);
    }
    return entries;
  }

  private void checkKey(Bytes key) {
    checkUsable();
    if (store.isLimited()) {
      StoreLimits.checkKey(key);
    } else {
      StoreLimits.checkKeySpace(key);
    }
  }

  private void checkRange(KeyRange range) {
    checkUsable();
    StoreLimits.checkRange(range);
  }

  private void checkValue(Bytes key, Bytes value) {
    if (store.isLimited()) {
      StoreLimits.checkValue(key, value);
    }
  }

  private void checkAge() {
    if (isTooOld()) {
      throw new StoreUnavailableException("the transaction began more than " + StoreLimits.TRANSACTION_AGE.toSeconds()
          + " seconds ago, so it can no longer read; begin a new one");
    }
  }

  private void checkUsable() {
    if (done) {
      throw new IllegalStateException(
          "the transaction was committed or closed; begin a new one. Work passed to Store.run must not commit");
    }
  }
}
