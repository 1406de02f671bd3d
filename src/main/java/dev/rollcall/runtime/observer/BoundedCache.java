package dev.rollcall.runtime.observer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A map of bounded size. When it is full, each new key evicts one entry that was not read lately (the CLOCK algorithm).
 * Thread-safe; only writers take a lock.
 */
final class BoundedCache<K, V> {
  private final int capacity;
  private final Map<K, Slot<V>> slots = new ConcurrentHashMap<>();
  /** The keys, in the order in which eviction considers them. */
  @GuardedBy("this")
  private final Queue<K> order = new ArrayDeque<>();

  private static final class Slot<V> {
    private volatile V value;
    private volatile boolean wasRead;

    Slot(V value) {
      this.value = value;
    }
  }

  BoundedCache(int capacity) {
    this.capacity = capacity;
  }

  @Nullable
  V get(K key) {
    Slot<V> slot = slots.get(key);
    if (slot == null) {
      return null;
    }
    // Set the flag only if it is clear, because a write on each hit would cause contention on popular keys.
    if (!slot.wasRead) {
      slot.wasRead = true;
    }
    return slot.value;
  }

  synchronized void put(K key, V value) {
    Slot<V> slot = slots.get(key);
    if (slot != null) {
      slot.value = value;
      return;
    }
    if (order.size() == capacity) {
      evict();
    }
    slots.put(key, new Slot<>(value));
    order.add(key);
  }

  @GuardedBy("this")
  private void evict() {
    // Scan each entry at most once, because readers may set the reference bits as fast as this loop clears them.
    for (int spared = 0; spared < capacity; spared++) {
      Slot<V> oldest = Objects.requireNonNull(slots.get(order.element()));
      if (!oldest.wasRead) {
        break;
      }
      oldest.wasRead = false;
      order.add(order.remove());
    }
    slots.remove(order.remove());
  }
}
