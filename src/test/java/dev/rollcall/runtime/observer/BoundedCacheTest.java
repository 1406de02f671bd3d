package dev.rollcall.runtime.observer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.runtime.Await;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cache of an observer, at its real size. */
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
  void when_it_is_full_then_each_new_key_evicts_one_entry() {
    put(0, CAPACITY);
    put(0, 10);
    assertThat(cachedBelow(CAPACITY)).isEqualTo(CAPACITY);
    put(CAPACITY, CAPACITY + 10);
    assertThat(cachedBelow(CAPACITY)).isEqualTo(CAPACITY - 10);
    assertThat(cachedBelow(CAPACITY + 10)).isEqualTo(CAPACITY);
  }

  @Test
  void when_many_keys_are_used_once_then_those_in_use_stay() {
    for (int from = 0; from < 3 * CAPACITY; from += 1_000) {
      put(from, from + 1_000);
      assertThat(cachedBelow(100)).isEqualTo(100);
    }
  }

  @Test
  void when_a_writer_holds_the_lock_then_a_reader_does_not_wait() throws Exception {
    put(0, 1);
    synchronized (cache) {
      assertThat(Await.result(CompletableFuture.supplyAsync(() -> cache.get(0)))).isZero();
    }
  }
}
