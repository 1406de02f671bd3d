package dev.rollcall.store.fdb;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The values that a transaction has read and not written since. The client keeps them too, but each question to it
 * costs two changes of threads. Not thread-safe.
 */
final class KnownValues {
  private final Map<Bytes, @Nullable Bytes> values = new HashMap<>();
  private final Set<Bytes> guarded = new HashSet<>();
  private boolean hasWrites;

  boolean has(Bytes key) {
    return values.containsKey(key);
  }

  @Nullable
  Bytes get(Bytes key) {
    return values.get(key);
  }

  /** @param isSnapshot whether the read causes no conflict if another transaction changes the value */
  void read(Bytes key, @Nullable Bytes value, boolean isSnapshot) {
    if (isSnapshot && hasWrites) {
      // It may lack those writes: the client counts snapshot_ryw_disable, and a store can undo it only once.
      return;
    }
    values.put(key, value);
    if (!isSnapshot) {
      guarded.add(key);
    }
  }

  /** Returns whether the transaction must still be told to conflict with changes of this key; true only once. */
  boolean guards(Bytes key) {
    return guarded.add(key);
  }

  void written(Bytes key) {
    hasWrites = true;
    values.remove(key);
  }

  void written(KeyRange range) {
    hasWrites = true;
    values.keySet().removeIf(range::contains);
  }
}
