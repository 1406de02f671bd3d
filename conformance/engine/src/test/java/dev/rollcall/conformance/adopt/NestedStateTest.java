package dev.rollcall.conformance.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What is compared in the objects that an adapter's state holds. */
class NestedStateTest {
  private final ObjectInspector inspector = new ObjectInspector(Set.of(), Set.of(), null);

  record Counted(boolean on, @MayDiffer(reason = "a statistic") int flips) {}

  record Count(int flips) {}

  @MayDiffer(field = "own", reason = "a statistic")
  @MayDiffer(of = Count.class, field = "flips", reason = "a statistic")
  record Declaring(boolean on, int own, Count count) {}

  @MayDiffer(field = "flops", reason = "a statistic")
  record Misnaming(int flips) {}

  record Silenced(@MayDiffer(reason = "only for logs") Clock clock) {}

  static final class TestClock extends Clock {
    private final long millis;

    TestClock(long millis) {
      this.millis = millis;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }

    @Override
    public Instant instant() {
      return Instant.ofEpochMilli(millis);
    }
  }

  static final class Lamps {
    @SpecState
    List<Counted> lamps = List.of(new Counted(false, 0));

    @SpecAction
    void flip() {
      lamps = List.of(new Counted(!on(), lamps.get(0).flips() + 1));
    }

    @SpecVariable
    boolean on() {
      return lamps.get(0).on();
    }
  }

  private Object hidden(Object state) {
    return inspector.hidden("state", List.of(state));
  }

  @Test
  void when_a_nested_field_may_differ_then_only_that_field_is_left_out() {
    assertThat(hidden(new Counted(true, 1))).isEqualTo(hidden(new Counted(true, 2)))
        .isNotEqualTo(hidden(new Counted(false, 1)));
    assertThat(inspector.all("state", new Counted(true, 1))).isNotEqualTo(inspector.all("state", new Counted(true, 2)));
  }

  @Test
  void when_a_nested_type_names_fields_then_they_are_left_out_within_its_objects() {
    assertThat(hidden(new Declaring(true, 1, new Count(1)))).isEqualTo(hidden(new Declaring(true, 2, new Count(2))))
        .isNotEqualTo(hidden(new Declaring(false, 1, new Count(1))));
    assertThat(hidden(new Count(1))).isNotEqualTo(hidden(new Count(2)));
  }

  @Test
  void when_a_nested_type_names_an_unknown_field_then_it_is_an_error() {
    assertThatThrownBy(() -> hidden(new Misnaming(1))).isInstanceOf(BadAdapterException.class)
        .hasMessageContainingAll("flops", "[flips]");
  }

  @Test
  void when_a_field_of_an_immutable_state_may_differ_then_it_is_left_out() {
    ExplorableSystem system = AnnotatedSystem.of((Supplier<?>) Lamps::new).start(
        TraceHeader.of("Lamp", "Lamp", "test", List.of("on")), new TraceState(0, TraceState.INIT, Map.of(), Map.of()));
    Object off = system.hiddenState();

    system.perform("Flip", Map.of());
    assertThat(system.hiddenState()).isNotEqualTo(off);
    system.perform("Flip", Map.of());
    assertThat(system.hiddenState()).isEqualTo(off);
  }

  @Test
  void when_a_class_extends_a_stateless_class_of_the_jdk_then_its_fields_are_compared() {
    assertThat(hidden(new TestClock(1))).isEqualTo(hidden(new TestClock(1))).isNotEqualTo(hidden(new TestClock(2)));
    assertThat(inspector.all("state", new Silenced(new TestClock(1))))
        .isEqualTo(inspector.all("state", new Silenced(new TestClock(2))));
  }

  @Test
  void when_the_superclass_in_the_jdk_has_state_then_the_object_cannot_be_inspected() {
    assertThatThrownBy(() -> hidden(new ClassLoader() {})).hasMessageContaining("cannot be looked into");
    assertThatThrownBy(() -> hidden(new Thread() {})).hasMessageContaining("cannot be looked into");
  }
}
