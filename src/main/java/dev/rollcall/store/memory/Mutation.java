package dev.rollcall.store.memory;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyValue;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A write of a transaction, applied to the contents of the store at its commit. Immutable. */
sealed interface Mutation {

  /** The bytes that FoundationDB's client adds to the keys and values of each mutation. */
  int OVERHEAD = 44;

  SortedEntries applyTo(SortedEntries entries);

  long bytes();

  /**
   * Records this mutation for size accounting. As in FoundationDB's client, only the last write of a key counts.
   *
   * @param written the size of the last write, by key
   */
  void count(TreeMap<Bytes, Long> written, KeySet cleared);

  /** Returns the size that FoundationDB's client would send for these mutations. */
  static long bytes(List<Mutation> mutations) {
    TreeMap<Bytes, Long> written = new TreeMap<>();
    KeySet cleared = new KeySet();
    mutations.forEach(mutation -> mutation.count(written, cleared));
    return cleared.bytes(OVERHEAD) + written.values().stream().mapToLong(Long::longValue).sum();
  }

  record Put(KeyValue entry) implements Mutation {
    @Override
    public SortedEntries applyTo(SortedEntries entries) {
      return entries.put(entry);
    }

    @Override
    public long bytes() {
      return (long) entry.key().length() + entry.value().length() + OVERHEAD;
    }

    @Override
    public void count(TreeMap<Bytes, Long> written, KeySet cleared) {
      written.put(entry.key(), bytes());
    }
  }

  record Add(Bytes key, long delta) implements Mutation {
    @Override
    public SortedEntries applyTo(SortedEntries entries) {
      Bytes old = entries.get(key);
      long number = old == null ? 0 : old.littleEndianLong();
      return entries.put(new KeyValue(key, Bytes.littleEndian(number + delta)));
    }

    @Override
    public long bytes() {
      return (long) key.length() + Long.BYTES + OVERHEAD;
    }

    @Override
    public void count(TreeMap<Bytes, Long> written, KeySet cleared) {
      written.putIfAbsent(key, bytes());
    }
  }

  /** Clears a range, or the single key {@code begin} if {@code end} is null. */
  record Clear(Bytes begin, @Nullable Bytes end) implements Mutation {
    @Override
    public SortedEntries applyTo(SortedEntries entries) {
      return end == null ? entries.remove(begin) : entries.removeRange(begin, end);
    }

    @Override
    public long bytes() {
      return KeySet.bytes(begin, end) + OVERHEAD;
    }

    @Override
    public void count(TreeMap<Bytes, Long> written, KeySet cleared) {
      Bytes exclusive = end == null ? begin.successor() : end;
      written.subMap(begin, exclusive).clear();
      cleared.add(begin, exclusive);
    }
  }
}
