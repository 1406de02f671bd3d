package dev.rollcall.runtime.observer;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the observer's location cache at its production capacity. */
class BoundedCacheTest {
  private static final int CAPACITY = ActorLocations.CAPACITY;

  private final BoundedCache<Integer, Integer> cache = new BoundedCache<>(CAPACITY);

  private void put(int from, int to) {
    IntStream.range(from, to).forEach(key -> cache.put(key, key));
  }

  private long cachedBelow(int end) {
    return IntStream.range(0, end).filter(key -> cache.get(key) != null).count();
  }

  @Test
  void each_new_key_evicts_one_entry_from_a_full_cache() {
    put(0, CAPACITY);
    put(0, 10);
    assertThat(cachedBelow(CAPACITY)).isEqualTo(CAPACITY);
    put(CAPACITY, CAPACITY + 10);
    assertThat(cachedBelow(CAPACITY)).isEqualTo(CAPACITY - 10);
    assertThat(cachedBelow(CAPACITY + 10)).isEqualTo(CAPACITY);
  }

  @Test
  void frequently_used_keys_survive_a_scan_of_many_other_keys() {
    for (int from = 0; from < 3 * CAPACITY; from += 1_000) {
      put(from, from + 1_000);
      assertThat(cachedBelow(100)).isEqualTo(100);
    }
  }

  @Test
  void a_cache_read_does_not_block_while_a_writer_holds_the_lock() throws Exception {
    put(0, 1);
    synchronized (cache) {
      assertThat(CompletableFuture.supplyAsync(() -> cache.get(0)).get(1, MINUTES)).isZero();
    }
  }
}
