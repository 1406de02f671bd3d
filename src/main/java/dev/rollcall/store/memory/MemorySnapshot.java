package dev.rollcall.store.memory;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a {@link MemoryStore} at one point in time, which can be read, compared and restored. Iteration is in
 * key order. Immutable and thread-safe.
 *
 * <p>Two snapshots are equal if they have the same keys and values, regardless of their versions.
 */
public final class MemorySnapshot implements ReadView, Iterable<KeyValue> {

  /** The snapshot of a new, empty store. */
  public static final MemorySnapshot EMPTY = new MemorySnapshot(SortedEntries.EMPTY, 0);

  final SortedEntries entries;
  final long version;

  MemorySnapshot(SortedEntries entries, long version) {
    this.entries = entries;
    this.version = version;
  }

  @Override
  public @Nullable Bytes get(Bytes key) {
    return entries.get(key);
  }

  @Override
  public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
    if (limit < 0) {
      throw new IllegalArgumentException("limit " + limit + " is negative");
    }
    return entries.range(range, limit, reverse);
  }

  /** Returns the number of keys. */
  public int size() {
    return entries.size();
  }

  @Override
  public Iterator<KeyValue> iterator() {
    return entries.iterator();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other || other instanceof MemorySnapshot that && entries.equals(that.entries);
  }

  @Override
  public int hashCode() {
    return entries.hashCode();
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("{");
    for (KeyValue entry : this) {
      text.append(text.length() == 1 ? "" : ", ").append(entry);
    }
    return text.append("}").toString();
  }
}
