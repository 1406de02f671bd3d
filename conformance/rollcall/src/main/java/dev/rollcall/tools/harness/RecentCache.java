package dev.rollcall.tools.harness;

import java.util.function.Function;

/**
 * A tiny least-recently-used cache of a function's results. It is effective because most steps leave most of a cluster
 * unchanged. Keys are compared by identity and must be immutable. Not thread-safe.
 */
public final class RecentCache<K, V> {
  private static final int CAPACITY = 4;

  private final Function<K, V> compute;
  /** The cached keys, most recently used first; parallel to {@link #values}. */
  private final Object[] keys = new Object[CAPACITY];
  private final Object[] values = new Object[CAPACITY];

  public RecentCache(Function<K, V> compute) {
    this.compute = compute;
  }

  @SuppressWarnings("unchecked") // The array holds only results of the function.
  public V of(K key) {
    if (keys[0] != key) {
      int index = 1;
      while (index < CAPACITY && keys[index] != key) {
        index++;
      }
      Object value = index < CAPACITY ? values[index] : compute.apply(key);
      int moved = Math.min(index, CAPACITY - 1);
      System.arraycopy(keys, 0, keys, 1, moved);
      System.arraycopy(values, 0, values, 1, moved);
      keys[0] = key;
      values[0] = value;
    }
    return (V) values[0];
  }
}
