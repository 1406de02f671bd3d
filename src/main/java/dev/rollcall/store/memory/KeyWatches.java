package dev.rollcall.store.memory;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The active watches of a store, by key. A store may have many thousands, so a commit checks only the watches of the
 * keys that it wrote. Guarded by the store's lock, except that futures complete outside it.
 */
final class KeyWatches {

  /** A watch that fires when the value of {@code key} differs from {@code seen}. Null stands for an absent key. */
  record Watch(Bytes key, @Nullable Bytes seen, CompletableFuture<Void> future) {}

  private final NavigableMap<Bytes, OfKey> armed = new TreeMap<>();

  /** The watches of one key. Completed watches are purged whenever the list has doubled since the last purge. */
  private static final class OfKey {
    private static final int MIN_SWEEP_SIZE = 8;

    private final List<Watch> watches = new ArrayList<>(1);
    private int sweepAt = MIN_SWEEP_SIZE;

    void add(Watch watch) {
      if (watches.size() >= sweepAt) {
        watches.removeIf(w -> w.future().isDone());
        sweepAt = Math.max(MIN_SWEEP_SIZE, 2 * watches.size());
      }
      watches.add(watch);
    }

    /** Moves each watch that this value triggers to {@code changed}. Returns true if the key has no watches left. */
    boolean takeChanged(@Nullable Bytes value, List<Watch> changed) {
      watches.removeIf(watch -> {
        boolean fires = !Objects.equals(value, watch.seen());
        if (fires) {
          changed.add(watch);
        }
        return fires || watch.future().isDone();
      });
      return watches.isEmpty();
    }
  }

  /**
   * Registers the watches. If a watched key has already changed in {@code entries}, returns that watch instead of
   * registering it.
   */
  List<Watch> arm(List<Watch> watches, SortedEntries entries) {
    List<Watch> changed = new ArrayList<>();
    for (Watch watch : watches) {
      if (Objects.equals(entries.get(watch.key()), watch.seen())) {
        armed.computeIfAbsent(watch.key(), key -> new OfKey()).add(watch);
      } else {
        changed.add(watch);
      }
    }
    return changed;
  }

  /**
   * Removes and returns the watches whose keys have changed, according to {@code entries}.
   *
   * @param written the keys to check
   */
  List<Watch> takeChanged(SortedEntries entries, KeySet written) {
    if (armed.isEmpty()) {
      return List.of();
    }
    List<Watch> changed = new ArrayList<>();
    written.forEach((begin, end) -> {
      if (end != null) {
        takeChanged(entries, armed.subMap(begin, end), changed);
        return;
      }
      OfKey watches = armed.get(begin);
      if (watches != null && watches.takeChanged(entries.get(begin), changed)) {
        armed.remove(begin);
      }
    });
    return List.copyOf(changed);
  }

  /** Checks all watched keys, and removes and returns the watches whose value has changed. */
  List<Watch> takeChanged(SortedEntries entries) {
    List<Watch> changed = new ArrayList<>();
    takeChanged(entries, armed, changed);
    return changed;
  }

  private static void takeChanged(SortedEntries entries, Map<Bytes, OfKey> armed, List<Watch> changed) {
    armed.entrySet().removeIf(of -> of.getValue().takeChanged(entries.get(of.getKey()), changed));
  }

  List<Watch> takeAll() {
    List<Watch> all = new ArrayList<>();
    armed.values().forEach(of -> all.addAll(of.watches));
    armed.clear();
    return all;
  }

  static void fire(List<Watch> watches) {
    watches.forEach(watch -> watch.future().complete(null));
  }

  static void cancel(List<Watch> watches) {
    watches.forEach(watch -> watch.future().cancel(false));
  }

  static void fail(List<Watch> watches) {
    watches.forEach(watch -> watch.future().completeExceptionally(
        new StoreUnavailableException("store closed while key '" + watch.key() + "' was watched")));
  }
}
