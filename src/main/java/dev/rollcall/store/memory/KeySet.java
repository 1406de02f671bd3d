package dev.rollcall.store.memory;

import dev.rollcall.store.Bytes;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A growing set of keys and key ranges, for the conflicts of a transaction. It is a plain list while it is short,
 * because a protocol transaction uses few keys, and then a search tree. One thread writes it; once shared, it is only
 * read.
 */
final class KeySet {

  /** The number of entries beyond which the set switches from a list to a tree. */
  static final int MAX_LIST_SIZE = 16;

  /** The per-range overhead, in bytes, that FoundationDB's client counts towards the transaction size. */
  static final int CONFLICT_OVERHEAD = 24;

  private static final Bytes[] NONE = {};

  private Bytes[] begins = NONE;

  /** The exclusive end key of each range; null if the entry is the single key {@code begins[i]}. */
  private @Nullable Bytes[] ends = NONE;

  private int size;

  /** The tree representation: disjoint ranges, from begin key to end key. Null while the set uses the list. */
  private @Nullable TreeMap<Bytes, @Nullable Bytes> tree;

  boolean isEmpty() {
    return size == 0 && tree == null;
  }

  void add(Bytes key) {
    append(key, null);
  }

  void add(Bytes begin, Bytes end) {
    if (begin.compareTo(end) < 0) {
      append(begin, end);
    }
  }

  private void append(Bytes begin, @Nullable Bytes end) {
    if (tree == null && size == MAX_LIST_SIZE) {
      convertToTree();
    }
    if (tree != null) {
      merge(tree, begin, end);
      return;
    }
    if (size == 0) {
      begins = new Bytes[MAX_LIST_SIZE];
      ends = new Bytes[MAX_LIST_SIZE];
    }
    begins[size] = begin;
    ends[size] = end;
    size++;
  }

  private void convertToTree() {
    tree = new TreeMap<>();
    for (int i = 0; i < size; i++) {
      merge(tree, begins[i], ends[i]);
    }
    begins = NONE;
    ends = NONE;
    size = 0;
  }

  private void merge(TreeMap<Bytes, @Nullable Bytes> ranges, Bytes begin, @Nullable Bytes end) {
    if (end == null) {
      if (!contains(begin)) {
        ranges.put(begin, null);
      }
      return;
    }
    Bytes from = begin;
    Bytes to = end;
    Map.Entry<Bytes, @Nullable Bytes> overlapping = ranges.lowerEntry(end);
    while (overlapping != null && end(overlapping).compareTo(begin) > 0) {
      from = min(from, overlapping.getKey());
      to = max(to, end(overlapping));
      ranges.remove(overlapping.getKey());
      overlapping = ranges.lowerEntry(end);
    }
    ranges.put(from, to);
  }

  private static Bytes end(Map.Entry<Bytes, @Nullable Bytes> range) {
    return range.getValue() == null ? range.getKey().successor() : range.getValue();
  }

  private static Bytes min(Bytes a, Bytes b) {
    return a.compareTo(b) <= 0 ? a : b;
  }

  private static Bytes max(Bytes a, Bytes b) {
    return a.compareTo(b) >= 0 ? a : b;
  }

  /** Calls the action with the begin and end key of each range. For a single key, the end is null. */
  void forEach(BiConsumer<Bytes, @Nullable Bytes> action) {
    for (int i = 0; i < size; i++) {
      action.accept(begins[i], ends[i]);
    }
    if (tree != null) {
      tree.forEach(action);
    }
  }

  boolean contains(Bytes key) {
    if (tree != null) {
      Map.Entry<Bytes, @Nullable Bytes> range = tree.floorEntry(key);
      return range != null && covers(range.getKey(), range.getValue(), key);
    }
    for (int i = 0; i < size; i++) {
      if (covers(begins[i], ends[i], key)) {
        return true;
      }
    }
    return false;
  }

  private static boolean covers(Bytes begin, @Nullable Bytes end, Bytes key) {
    return end == null ? begin.equals(key) : begin.compareTo(key) <= 0 && key.compareTo(end) < 0;
  }

  boolean intersects(Bytes begin, Bytes end) {
    if (tree != null) {
      Map.Entry<Bytes, @Nullable Bytes> range = tree.lowerEntry(end);
      return range != null && endsAfter(range.getKey(), range.getValue(), begin);
    }
    for (int i = 0; i < size; i++) {
      if (begins[i].compareTo(end) < 0 && endsAfter(begins[i], ends[i], begin)) {
        return true;
      }
    }
    return false;
  }

  private static boolean endsAfter(Bytes begin, @Nullable Bytes end, Bytes key) {
    return end == null ? begin.compareTo(key) >= 0 : end.compareTo(key) > 0;
  }

  /** Returns whether the sets overlap, by looking up each range of the smaller set in the larger. */
  boolean intersects(KeySet other) {
    if (tree != null && (other.tree == null || other.tree.size() < tree.size())) {
      return other.intersects(this);
    }
    for (int i = 0; i < size; i++) {
      if (other.overlaps(begins[i], ends[i])) {
        return true;
      }
    }
    if (tree != null) {
      for (Map.Entry<Bytes, @Nullable Bytes> range : tree.entrySet()) {
        if (other.overlaps(range.getKey(), range.getValue())) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean overlaps(Bytes begin, @Nullable Bytes end) {
    return end == null ? contains(begin) : intersects(begin, end);
  }

  /** Returns the size of the ranges as FoundationDB's client counts it, with {@code overhead} bytes per range. */
  long bytes(int overhead) {
    long bytes = (long) overhead * (tree == null ? size : tree.size());
    for (int i = 0; i < size; i++) {
      bytes += bytes(begins[i], ends[i]);
    }
    if (tree != null) {
      for (Map.Entry<Bytes, @Nullable Bytes> range : tree.entrySet()) {
        bytes += bytes(range.getKey(), range.getValue());
      }
    }
    return bytes;
  }

  static long bytes(Bytes begin, @Nullable Bytes end) {
    return (long) begin.length() + (end == null ? begin.length() + 1 : end.length());
  }

  /** Returns a copy without the keys from {@code begin} to {@code end}. */
  KeySet without(Bytes begin, Bytes end) {
    KeySet removed = new KeySet();
    removed.add(begin, end);
    KeySet rest = new KeySet();
    forEach((from, to) -> rest.addExcept(from, to == null ? from.successor() : to, removed));
    return rest;
  }

  /** Adds the range from {@code begin} to {@code end}, without the keys in {@code except}. */
  void addExcept(Bytes begin, Bytes end, KeySet except) {
    Bytes from = begin;
    if (except.size > 0) {
      except.convertToTree();
    }
    if (except.tree != null) {
      Map.Entry<Bytes, @Nullable Bytes> before = except.tree.floorEntry(begin);
      if (before != null) {
        from = max(from, end(before));
      }
      if (from.compareTo(end) >= 0) {
        return;
      }
      for (Map.Entry<Bytes, @Nullable Bytes> hole : except.tree.subMap(begin, false, end, false).entrySet()) {
        add(from, hole.getKey());
        from = end(hole);
      }
    }
    add(from, end);
  }
}
