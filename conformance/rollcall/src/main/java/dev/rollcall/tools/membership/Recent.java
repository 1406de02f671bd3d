package dev.rollcall.tools.membership;

import java.util.function.Function;

/**
 * A tiny least-recently-used cache of a function's results. It is effective because most steps leave most of a cluster
 * unchanged. Keys are compared by identity and must be immutable. Not thread-safe.
 */
public final class Recent<K, V> {
  private static final int MOST = 4;

  private final Function<K, V> make;
  /** The cached keys, most recently used first; parallel to {@link #values}. */
  private final Object[] keys = new Object[MOST];
  private final Object[] values = new Object[MOST];

  public Recent(Function<K, V> make) {
    this.make = make;
  }

  @SuppressWarnings("unchecked") // Only what was made of a key stands in its place.
  public V of(K key) {
    if (keys[0] != key) {
      int place = 1;
      while (place < MOST && keys[place] != key) {
        place++;
      }
      Object value = place < MOST ? values[place] : make.apply(key);
      int moved = Math.min(place, MOST - 1);
      System.arraycopy(keys, 0, keys, 1, moved);
      System.arraycopy(values, 0, values, 1, moved);
      keys[0] = key;
      values[0] = value;
    }
    return (V) values[0];
  }
}
