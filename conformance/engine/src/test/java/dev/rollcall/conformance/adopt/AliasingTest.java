package dev.rollcall.conformance.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Checks that a copy must preserve aliasing, so that copying cannot hide a bug of the class under test. */
@SuppressWarnings("unused") // Fields and methods are found by reflection.
class AliasingTest {

  /** A class under test that records which resources are allocated to each client. */
  static class Allocator {
    Map<String, Set<String>> held = new HashMap<>();

    void allocate(String client, Set<String> resources) {
      held.put(client, resources);
    }

    Map<String, Set<String>> held() {
      return held;
    }

    /** Returns a copy with a separate set for each client. */
    Allocator copy() {
      Allocator copy = new Allocator();
      held.forEach((client, resources) -> copy.held.put(client, new HashSet<>(resources)));
      return copy;
    }
  }

  @SpecState(copy = "copy")
  interface AllocatorSpec {
    @SpecAction
    void allocate(@In("Clients") String c, @In("Resources") Set<String> s);

    @SpecVariable
    Map<String, Set<String>> held();
  }

  private static ExplorableSystem start(ExplorableSystem.Factory factory) {
    Value clients = Value.setOf(Value.of("a"), Value.of("b"));
    TraceHeader header = TraceHeader.of("Spec", "Model", "", List.of())
        .withConstants(Map.of("Clients", clients, "Resources", Value.setOf(clients)));
    return factory.start(header, new TraceState(0, "Init", Map.of(), Map.of()));
  }

  private static ExplorableSystem start(Supplier<Allocator> allocator) {
    return start(AnnotatedSystem.of(AllocatorSpec.class, allocator));
  }

  @Test
  void a_copy_method_is_rejected_if_it_turns_two_references_to_one_object_into_two_objects() {
    class Shared extends Allocator {
      Shared() {
        Set<String> none = new HashSet<>();
        held = new TreeMap<>(Map.of("a", none, "b", none));
      }

      @Override
      Allocator copy() {
        Shared copy = new Shared();
        copy.held = super.copy().held;
        return copy;
      }
    }

    assertThatThrownBy(start(Shared::new)::snapshot).isInstanceOf(BadAdapterException.class)
        .hasMessageStartingWith(
            "a copy differs from its original: Shared.held[a] and Shared.held[b] refer to one object,"
                + " but to two in the copy.")
        .hasMessageContaining("the copy hides a bug: use two separate objects");
  }

  @Test
  void a_copy_method_is_rejected_if_it_makes_an_unmodifiable_collection_modifiable() {
    ExplorableSystem system = start(Allocator::new);
    system.snapshot();
    Value resources = Value.setOf(Value.of("x"));
    system.perform("Allocate", params("a", resources));
    assertThatThrownBy(system::snapshot).isInstanceOf(BadAdapterException.class)
        .hasMessageStartingWith("a copy differs from its original: Allocator.held[a] is unmodifiable, like an argument,"
            + " but modifiable in the copy")
        .hasMessageContaining("keep a copy of it instead");
  }

  private static Map<String, Value> params(String client, Value resources) {
    Map<String, Value> params = new LinkedHashMap<>();
    params.put("c", Value.of(client));
    params.put("s", resources);
    return params;
  }

  @Test
  void a_defensive_copy_of_an_argument_is_accepted() {
    for (UnaryOperator<Set<String>> copy : List.<UnaryOperator<Set<String>>>of(HashSet::new, Set::copyOf)) {
      class Careful extends Allocator {
        @Override
        void allocate(String client, Set<String> resources) {
          super.allocate(client, copy.apply(resources));
        }

        @Override
        Allocator copy() {
          Careful careful = new Careful();
          careful.held = super.copy().held;
          return careful;
        }
      }

      ExplorableSystem system = start(Careful::new);
      system.perform("Allocate", params("a", Value.setOf(Value.of("x"))));
      assertThat(system.snapshot()).isEqualTo(system.fingerprint());
    }
  }

  private record Name(String name) {}

  /** A shallowly immutable holder of a possibly mutable object. */
  private static final class Box {
    private final Object content;

    Box(Object content) {
      this.content = content;
    }
  }

  private static String difference(Object original, Object copy) {
    ObjectInspector inspector = new ObjectInspector(Set.of(), Set.of(), null);
    Aliasing ofOriginal = new Aliasing();
    Aliasing ofCopy = new Aliasing();
    assertThat(inspector.snapshot("it", original, ofOriginal)).isEqualTo(inspector.snapshot("it", copy, ofCopy));
    return ofOriginal.differenceOf(ofCopy).orElse("");
  }

  private static List<Object> twice(Object object) {
    return List.of(object, object);
  }

  @Test
  void aliasing_of_immutable_objects_is_ignored() {
    for (Supplier<Object> made : List.<Supplier<Object>>of(() -> new Name(new String("a")), () -> List.of(1, 2),
        () -> new Box(Map.of("a", 1)), Object::new)) {
      assertThat(difference(twice(made.get()), List.of(made.get(), made.get()))).isEmpty();
      assertThat(difference(List.of(made.get(), made.get()), twice(made.get()))).isEmpty();
    }
  }

  @Test
  void a_copy_that_changes_aliasing_inside_an_immutable_wrapper_is_reported_with_the_field_path() {
    assertThat(difference(twice(new Box(new ArrayList<>())), List.of(new Box(new ArrayList<>()),
        new Box(new ArrayList<>())))).startsWith("it[0].content and it[1].content refer to one object, but to two");
    assertThat(difference(List.of(new ArrayList<>(), new ArrayList<>()), twice(new ArrayList<>())))
        .isEqualTo("it[0] and it[1] refer to two objects, but to one in the copy. The copy must keep them apart");
  }

  /** Returns a set and a map whose iteration order depends on their capacity. */
  private static Object mesh(int capacity, boolean isShared) {
    Map<Object, Object> byName = new HashMap<>(capacity);
    Set<Object> all = new HashSet<>(capacity);
    Object common = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      Box box = new Box(new ArrayList<>(List.of(isShared ? common : new ArrayList<>())));
      byName.put("box " + i, box);
      all.add(box);
    }
    return List.of(byName, all);
  }

  @Test
  void the_aliasing_check_ignores_the_iteration_order_of_sets_and_maps() {
    assertThat(difference(mesh(1, true), mesh(1000, true))).isEmpty();
    assertThat(difference(mesh(1, false), mesh(1000, false))).isEmpty();
    assertThat(difference(mesh(1, true), mesh(1000, false))).contains(".content[0] refer to one object, but to two");
  }

  @Test
  void two_paths_to_a_state_may_differ_in_aliasing() {
    Set<String> one = new HashSet<>(Set.of("x"));
    Allocator shared = new Allocator();
    shared.held.putAll(Map.of("a", one, "b", one));
    assertThat(start(() -> shared).hiddenState()).isEqualTo(start(shared::copy).hiddenState());
  }

  static class Parts {
    @SpecState(copy = "copyOf")
    private List<Integer> log = new ArrayList<>();

    @SpecState(copy = "copyOf")
    private List<Integer> same = log;

    @SpecAction
    void add() {
      log.add(log.size());
    }

    @SpecVariable
    List<Integer> log() {
      return same;
    }

    static List<Integer> copyOf(List<Integer> original) {
      return new ArrayList<>(original);
    }
  }

  @Test
  void separately_copied_fields_must_not_share_a_mutable_object() {
    assertThatThrownBy(start(AnnotatedSystem.of(Parts::new))::snapshot).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("Parts.log and Parts.same refer to one object, but to two in the copy");
  }
}
