package dev.rollcall.store.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Bytes;
import java.util.BitSet;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** Compares both representations of {@link KeySet}, list and tree, with a {@link BitSet}. */
class KeySetTest {

  private static final int POINTS = 200;

  private final KeySet set = new KeySet();
  private final BitSet model = new BitSet();

  private static Bytes key(int point) {
    return Bytes.of((byte) point);
  }

  private static KeySetTest random(Random random) {
    KeySetTest made = new KeySetTest();
    for (int left = random.nextInt(4 * KeySet.MAX_LIST_SIZE); left > 0; left--) {
      int begin = random.nextInt(POINTS);
      int length = random.nextInt(8);
      if (length > 5) {
        made.set.add(key(begin));
        made.model.set(begin);
      } else {
        made.set.add(key(begin), key(begin + length));
        made.model.set(begin, begin + length);
      }
    }
    return made;
  }

  @Property(tries = 200)
  void a_key_set_contains_exactly_the_added_keys_and_ranges(@ForAll Random random) {
    KeySetTest made = random(random);
    assertSame(made);
    assertThat(made.set.isEmpty()).isEqualTo(made.model.isEmpty());
  }

  @Property(tries = 200)
  void a_copy_without_a_range_has_exactly_the_other_keys(@ForAll Random random) {
    KeySetTest made = random(random);
    int begin = random.nextInt(POINTS);
    int end = begin + random.nextInt(8);
    KeySet rest = made.set.without(key(begin), key(end));
    for (int i = 0; i < POINTS; i++) {
      assertThat(rest.contains(key(i))).as("%d of %s without %d to %d", i, made.model, begin, end)
          .isEqualTo(made.model.get(i) && (i < begin || i >= end));
    }
  }

  private static void assertSame(KeySetTest made) {
    for (int i = 0; i < POINTS; i++) {
      assertThat(made.set.contains(key(i))).as("%d of %s", i, made.model).isEqualTo(made.model.get(i));
      int next = made.model.nextSetBit(i);
      for (int end = i + 1; end < i + 9; end++) {
        assertThat(made.set.intersects(key(i), key(end))).as("%d to %d of %s", i, end, made.model)
            .isEqualTo(next >= 0 && next < end);
      }
    }
  }

  @Property
  void two_sets_intersect_if_they_have_a_key_in_common(@ForAll Random random) {
    KeySetTest one = random(random);
    KeySetTest other = random(random);
    boolean expected = one.model.intersects(other.model);
    assertThat(one.set.intersects(other.set)).isEqualTo(expected);
    assertThat(other.set.intersects(one.set)).isEqualTo(expected);
  }

  @Property(tries = 500)
  @Tag("slow")
  void adding_a_range_to_a_key_set_can_exclude_the_keys_of_another_set(@ForAll Random random) {
    KeySetTest made = random(random);
    KeySetTest except = random(random);
    int begin = random.nextInt(POINTS);
    int end = begin + random.nextInt(POINTS - begin);
    made.set.addExcept(key(begin), key(end), except.set);
    BitSet added = new BitSet();
    added.set(begin, end);
    added.andNot(except.model);
    made.model.or(added);
    for (int i = 0; i < POINTS; i++) {
      assertThat(made.set.contains(key(i))).as("%d of %s", i, made.model).isEqualTo(made.model.get(i));
    }
    assertSame(except);
  }

  @Example
  void adding_keys_again_does_not_increase_the_size() {
    for (int i = 0; i < 2 * KeySet.MAX_LIST_SIZE; i++) {
      set.add(key(i));
      set.add(key(100 + i), key(102 + i));
    }
    long bytes = set.bytes(KeySet.CONFLICT_OVERHEAD);
    for (int i = 0; i < 2 * KeySet.MAX_LIST_SIZE; i++) {
      set.add(key(i));
      set.add(key(100), key(101 + i));
    }
    assertThat(set.bytes(KeySet.CONFLICT_OVERHEAD)).isEqualTo(bytes);
  }
}
