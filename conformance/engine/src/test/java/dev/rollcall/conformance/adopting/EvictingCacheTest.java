package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.MayDiffer;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecInit;
import dev.rollcall.conformance.adopt.SpecInvariant;
import dev.rollcall.conformance.adopt.SpecParam;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.explore.ChoiceCounts.Choice;
import dev.rollcall.conformance.explore.Exploration;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Checks a FIFO cache against a specification that allows any entry to be evicted. */
class EvictingCacheTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/EvictingCache.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/EvictingCache.cfg");

  static class EvictingCache {
    final Map<String, Integer> entries = new LinkedHashMap<>();
    private int size;

    void resize(int capacity) {
      size = capacity;
    }

    /** Stores an entry; returns false if it is already present. */
    boolean put(String key, int value) {
      if (entries.getOrDefault(key, 0) == value) {
        return false;
      }
      if (!entries.containsKey(key) && entries.size() == size) {
        evict();
      }
      entries.put(key, value);
      return true;
    }

    /** Removes the oldest entry; returns false if the cache is empty. */
    boolean evict() {
      return !entries.isEmpty() && entries.keySet().remove(entries.keySet().iterator().next());
    }

    Integer get(String key) {
      return entries.get(key);
    }

    int count() {
      return entries.size();
    }

    EvictingCache copy() {
      return copyTo(new EvictingCache());
    }

    EvictingCache copyTo(EvictingCache copy) {
      copy.size = size;
      copy.entries.putAll(entries);
      return copy;
    }
  }

  /** Maps the cache to the actions and variables of its specification. */
  @SpecState(copy = "copy")
  @MayDiffer(of = EvictingCache.class, field = "entries", reason = "their order only decides which goes first")
  interface EvictingCacheSpec {
    @SpecInit
    void resize(@SpecParam("Size") int capacity);

    @SpecAction(refusal = "it is there already")
    boolean put(@SpecParam("k") @In("Keys") String key, @SpecParam("v") @In("Values") int value);

    @SpecAction(value = "Shrink", chooses = "k", refusal = "it is empty")
    boolean evict();

    Integer get(String key);

    int count();

    @SpecVariable(value = "entries", none = "None")
    default Integer entry(@In("Keys") String key) {
      return get(key);
    }

    @SpecInvariant
    default boolean fitsIn(@In("{Size}") int capacity) {
      return count() <= capacity;
    }
  }

  private static Conformance of(Supplier<EvictingCache> cache) {
    return Conformance.of(SPEC, CFG, EvictingCacheSpec.class, cache);
  }

  @Test
  void a_cache_may_evict_any_entry_that_the_spec_allows() {
    Exploration found = Conformance.check(SPEC, CFG, EvictingCacheSpec.class, EvictingCache::new);
    Map<String, Choice> choices = found.choices().counts();
    assertThat(choices).containsOnlyKeys("Put", "Shrink");
    assertThat(choices.get("Put").produced()).isPositive().isLessThan(choices.get("Put").allowed());
  }

  @Test
  void a_cache_with_a_fixed_eviction_order_fails_when_the_check_requires_every_allowed_outcome() {
    assertThatThrownBy(() -> of(EvictingCache::new).withEverySuccessor().check()).isInstanceOf(AssertionError.class)
        .hasMessageContaining("the class never did what the spec allows: Put(k = ");
  }

  @Test
  void a_cache_that_evicts_nothing_or_everything_is_caught() {
    class Hoarding extends EvictingCache {
      @Override
      boolean evict() {
        return !entries.isEmpty();
      }

      @Override
      EvictingCache copy() {
        return copyTo(new Hoarding());
      }
    }

    class Forgetful extends EvictingCache {
      @Override
      boolean evict() {
        boolean any = !entries.isEmpty();
        entries.clear();
        return any;
      }

      @Override
      EvictingCache copy() {
        return copyTo(new Forgetful());
      }
    }

    assertThatThrownBy(() -> of(Hoarding::new).check()).isInstanceOf(AssertionError.class)
        .hasMessageContaining("Shrink: the implementation reaches a different state than the spec");
    assertThatThrownBy(() -> of(Forgetful::new).check()).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("The spec lets this step lead to 2 states. The implementation reaches none");
  }
}
