package dev.rollcall.conformance.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.trace.Value;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Checks which parts of an object graph a snapshot includes. */
@SuppressWarnings("unused") // The members of the fixtures are accessed by reflection.
class ObjectInspectorTest {
  private enum Level { LOW, HIGH }

  private record Pair(Object left, Object right) {}

  private static class Base {
    private int inherited;
  }

  private static final class Holder extends Base {
    static int common;
    Object held;
    transient int passing;

    Holder(Object held) {
      this.held = held;
    }
  }

  /** A JDK collection subclass with an extra field, like a typical LRU cache. */
  private static final class Cache extends LinkedHashMap<String, Integer> {
    private static final long serialVersionUID = 1L;
    int hits;
  }

  private static final class Odd extends Thread {}

  private final ObjectInspector inspector = new ObjectInspector(Set.of(), Set.of(), null);

  private Object snapshot(Object object) {
    return inspector.snapshot("it", object);
  }

  private void assertSame(Object one, Object other) {
    assertThat(snapshot(one)).isEqualTo(snapshot(other)).hasSameHashCodeAs(snapshot(other));
  }

  private void assertDifferent(Object one, Object other) {
    assertThat(snapshot(one)).isNotEqualTo(snapshot(other));
  }

  @Test
  void a_snapshot_includes_private_inherited_and_transient_fields() {
    Holder one = new Holder("a");
    assertSame(one, new Holder("a"));
    assertDifferent(one, new Holder("b"));
    assertDifferent(one, new Holder(null));
    Holder other = new Holder("a");
    other.passing = 1;
    assertDifferent(one, other);
    other.passing = 0;
    ((Base) other).inherited = 1;
    assertDifferent(one, other);
    assertThat(snapshot(other)).hasToString("Holder(held = a, passing = 0, inherited = 1)");
  }

  @Test
  void a_snapshot_excludes_static_fields() {
    Object before = snapshot(new Holder("a"));
    Holder.common++;
    assertThat(snapshot(new Holder("a"))).isEqualTo(before);
  }

  @Test
  void a_snapshot_is_unaffected_by_later_mutations() {
    Holder holder = new Holder(new ArrayList<>(List.of("a")));
    Object before = snapshot(holder);
    ((List<?>) holder.held).clear();
    assertThat(before).isNotEqualTo(snapshot(holder)).isEqualTo(snapshot(new Holder(List.of("a"))));
  }

  @Test
  void simple_values_such_as_strings_and_numbers_are_compared_with_their_equals_method() {
    for (Supplier<Object> value : List.<Supplier<Object>>of(() -> "a", () -> 1, () -> 1.5, () -> 'c', () -> true,
        () -> Level.HIGH, () -> Value.of("a"), () -> new UUID(1, 2), () -> Instant.EPOCH, () -> String.class)) {
      assertSame(new Holder(value.get()), new Holder(value.get()));
    }
    assertDifferent(new Holder(1), new Holder(1L));
    assertDifferent(new Holder(Level.LOW), new Holder(Level.HIGH));
    assertSame(new Holder(new Object()), new Holder(new Object()));
  }

  @Test
  void collections_are_compared_by_their_contents() {
    assertSame(new Holder(new ArrayList<>(List.of(1, 2))), new Holder(List.of(1, 2)));
    assertDifferent(new Holder(List.of(1, 2)), new Holder(List.of(2, 1)));
    assertSame(new Holder(new HashSet<>(List.of(1, 2))), new Holder(Set.of(2, 1)));
    assertDifferent(new Holder(Set.of(1)), new Holder(List.of(1)));
    assertSame(new Holder(new HashMap<>(Map.of(1, "a"))), new Holder(new TreeMap<>(Map.of(1, "a"))));
    assertDifferent(new Holder(Map.of(1, "a")), new Holder(Map.of(1, "b")));
    assertSame(new Holder(new ArrayDeque<>(List.of(1, 2))), new Holder(new ArrayDeque<>(List.of(1, 2))));
    assertDifferent(new Holder(Optional.of(1)), new Holder(Optional.empty()));
    assertSame(new Holder(new int[] {1, 2}), new Holder(new int[] {1, 2}));
    assertDifferent(new Holder(new Object[] {"a"}), new Holder(new Object[] {"b"}));
    assertDifferent(new Holder(new AtomicInteger(1)), new Holder(new AtomicInteger(2)));
    assertSame(new Holder(new AtomicLong(1)), new Holder(new AtomicLong(1)));
    assertDifferent(new Holder(new AtomicBoolean()), new Holder(new AtomicBoolean(true)));
    assertDifferent(new Holder(new AtomicReference<>("a")), new Holder(new AtomicReference<>()));
  }

  @Test
  void the_order_of_linked_sets_and_maps_is_compared() {
    assertDifferent(new Holder(new LinkedHashSet<>(List.of(1, 2))), new Holder(new LinkedHashSet<>(List.of(2, 1))));
    Map<String, Integer> one = new LinkedHashMap<>(Map.of("a", 1));
    one.put("b", 2);
    Map<String, Integer> other = new LinkedHashMap<>(Map.of("b", 2));
    other.put("a", 1);
    assertDifferent(new Holder(one), new Holder(other));
  }

  @Test
  @SuppressWarnings("DistinctVarargsChecker") // The elements deliberately have equal snapshots.
  void distinct_elements_with_equal_snapshots_are_counted_separately() {
    assertDifferent(new Holder(Set.of(new Object())), new Holder(Set.of(new Object(), new Object())));
    IdentityHashMap<Object, Integer> twice = new IdentityHashMap<>();
    twice.put(new Holder("a"), 1);
    twice.put(new Holder("a"), 2);
    IdentityHashMap<Object, Integer> again = new IdentityHashMap<>();
    again.put(new Holder("a"), 2);
    again.put(new Holder("a"), 1);
    assertSame(twice, again);
    again.put(new Holder("a"), 1);
    assertDifferent(twice, again);
  }

  @Test
  void a_collection_subclass_is_compared_by_contents_and_fields() {
    Cache one = new Cache();
    one.put("a", 1);
    Cache other = new Cache();
    other.put("a", 1);
    assertSame(one, other);
    other.hits++;
    assertDifferent(one, other);
    other.hits--;
    other.put("b", 2);
    assertDifferent(one, other);
    assertSame(new AbstractMap.SimpleEntry<>(new Pair(1, 2), 1).getKey(), new Pair(1, 2));
  }

  @Test
  void objects_of_different_classes_have_different_snapshots() {
    assertDifferent(new Holder(new Base()), new Holder(new Holder(null)));
    assertDifferent(new Pair(1, new Base()), new Pair(1, new Object()));
  }

  @Test
  void a_snapshot_records_cyclic_references() {
    Holder one = new Holder(null);
    one.held = new Pair("a", one);
    Holder other = new Holder(null);
    other.held = new Pair("a", other);
    assertSame(one, other);
    assertDifferent(one, new Holder(new Pair("a", new Holder(null))));
    assertThat(snapshot(one)).asString().contains("Loop[levels=2]");
  }

  @Test
  void each_class_whose_state_cannot_be_read_is_reported_with_the_field_path_that_leads_to_it() {
    Map<String, Object> held = new TreeMap<>(Map.of("a", new Pair(new Thread(), 1), "b", List.of(1, new Odd())));
    held.put("c", new Thread());
    assertThatThrownBy(() -> snapshot(new Holder(held))).isInstanceOf(BadAdapterException.class)
        .hasMessage("these objects cannot be inspected:\n"
            + "  it.held[a].left is a java.lang.Thread: it runs concurrently; do its work in a step instead\n"
            + "  it.held[b][1] is a " + Odd.class.getName() + ": it runs concurrently; do its work in a step instead\n"
            + "If no step depends on it, say so with @MayDiffer. If it never changes, name its class in"
            + " @SpecState(immutable = ...)");
    // The inspector is still usable after the error.
    assertThat(snapshot(new Holder("a"))).hasToString("Holder(held = a, passing = 0, inherited = 0)");
  }

  private static Supplier<Object> capturing(Object captured) {
    return () -> captured;
  }

  @Test
  void a_snapshot_of_a_lambda_includes_its_captured_values() {
    assertSame(capturing(new Holder("a")), capturing(new Holder("a")));
    assertDifferent(capturing(new Holder("a")), capturing(new Holder("b")));
    Supplier<Object> other = () -> null;
    assertDifferent(capturing(null), other);
    assertSame(Function.identity(), Function.identity());
    assertThatThrownBy(() -> snapshot(Comparator.comparing(Object::toString))).isInstanceOf(BadAdapterException.class);
  }

  @Test
  void an_unreadable_object_in_an_exempt_field_is_compared_only_by_its_class() throws NoSuchFieldException {
    ObjectInspector lenient = new ObjectInspector(Set.of(Holder.class.getDeclaredField("held")), Set.of(), null);
    Thread thread = new Thread();
    Object seen = lenient.snapshot("it", new Holder(new Pair(thread, 1)));
    assertThat(seen).isEqualTo(lenient.snapshot("it", new Holder(new Pair(new Thread(), 1))));
    assertThat(seen).isNotEqualTo(lenient.snapshot("it", new Holder(new Pair(new Odd(), 1))));
    assertThat(seen).isNotEqualTo(lenient.snapshot("it", new Holder(new Pair(null, 1))));
    assertThat(seen).isNotEqualTo(lenient.snapshot("it", new Holder(new Pair(thread, 2))));
    assertThat(lenient.hidden("it", new Holder(thread))).isEqualTo(lenient.hidden("it", new Holder("a")))
        .hasToString("Holder(held = (may differ), passing = 0, inherited = 0)");
  }

  @Test
  @SuppressWarnings("UnnecessaryStringBuilder") // A CharSequence without an equals of its own.
  void a_class_declared_immutable_is_compared_with_equals() {
    ObjectInspector trusting = new ObjectInspector(Set.of(), Set.of(CharSequence.class, Base.class), null);
    StringBuilder one = new StringBuilder("a");
    assertThat(trusting.snapshot("it", one)).isSameAs(one);
    Holder holder = new Holder("a");
    assertThat(trusting.snapshot("it", new Pair(holder, 1))).isEqualTo(trusting.snapshot("it", new Pair(holder, 1)))
        .isNotEqualTo(trusting.snapshot("it", new Pair(new Holder("a"), 1)));
  }

  @Test
  void a_difference_between_snapshots_is_reported_with_its_path() {
    assertThat(ObjectSnapshot.difference(
        "it", snapshot(new Holder(new Pair(1, 2))), snapshot(new Holder(new Pair(1, 3)))))
        .isEqualTo("it.held.right was 2 and is 3");
    assertThat(ObjectSnapshot.difference("it", snapshot(new Base()), snapshot(new Holder(1))))
        .isEqualTo("it was Base(inherited = 0) and is Holder(held = 1, passing = 0, inherited = 0)");
  }
}
