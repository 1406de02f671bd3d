package dev.rollcall.tools.effects;

import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.memory.MemorySnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Classifies each store entry as inserted, updated, deleted or unchanged by a step. Not thread-safe. */
final class StoreDiff {
  private final Keys keys;
  /** Caches parsed keys. A model has few keys, and each is looked up millions of times. */
  private final Map<Bytes, Optional<StoredKey>> parsed = new HashMap<>();

  enum EntryChange { INSERT, UPDATE, DELETE, NONE }

  /**
   * @param stored the parsed key, or null if it has no declared kind
   * @param before the entry's value before the step, or null if the step inserted it
   */
  record Entry(Bytes key, StoredKey stored, Bytes before, EntryChange change) {
    KeyKind kind() {
      return stored.kind();
    }

    boolean isOfElections() {
      return stored.keys().actors().areOfElections();
    }

    /** Describes the write, such as "deletes cluster/orders/nodes/n1". */
    String describe() {
      return change.name().toLowerCase(Locale.ROOT) + "s " + Keys.describe(key);
    }
  }

  StoreDiff(Keys keys) {
    this.keys = keys;
  }

  /** Returns the entries of both snapshots in key order. Omits unchanged keys that have no declared kind. */
  List<Entry> between(MemorySnapshot before, MemorySnapshot after) {
    return compare(before, after, true);
  }

  /** Returns only the entries that differ, in key order. */
  List<Entry> changedBetween(MemorySnapshot before, MemorySnapshot after) {
    return compare(before, after, false);
  }

  private List<Entry> compare(MemorySnapshot before, MemorySnapshot after, boolean listsUnchanged) {
    List<Entry> entries = new ArrayList<>(listsUnchanged ? after.size() + 4 : 4);
    Iterator<KeyValue> olds = before.iterator();
    Iterator<KeyValue> news = after.iterator();
    KeyValue old = next(olds);
    KeyValue now = next(news);
    while (old != null || now != null) {
      int order = old == now ? 0 : old == null ? 1 : now == null ? -1 : old.key().compareTo(now.key());
      if (order > 0) {
        add(entries, now.key(), null, EntryChange.INSERT);
      } else if (order < 0) {
        add(entries, old.key(), old.value(), EntryChange.DELETE);
      } else if (!old.equals(now)) {
        add(entries, old.key(), old.value(), EntryChange.UPDATE);
      } else if (listsUnchanged) {
        add(entries, old.key(), old.value(), EntryChange.NONE);
      }
      old = order <= 0 ? next(olds) : old;
      now = order >= 0 ? next(news) : now;
    }
    return entries;
  }

  private void add(List<Entry> entries, Bytes key, Bytes before, EntryChange change) {
    Optional<StoredKey> stored = parsed.get(key);
    if (stored == null) {
      stored = key.startsWith(keys.all().begin()) ? StoredKey.of(keys, key) : Optional.empty();
      parsed.put(key, stored);
    }
    if (stored.isPresent() || change != EntryChange.NONE) {
      entries.add(new Entry(key, stored.orElse(null), before, change));
    }
  }

  private static KeyValue next(Iterator<KeyValue> entries) {
    return entries.hasNext() ? entries.next() : null;
  }
}
