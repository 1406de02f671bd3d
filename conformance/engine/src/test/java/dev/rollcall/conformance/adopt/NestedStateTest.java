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

/** Checks which fields of nested objects count as hidden state. */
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
  void the_hidden_state_check_ignores_exempt_fields_of_a_nested_object_but_compares_its_other_fields() {
    assertThat(hidden(new Counted(true, 1))).isEqualTo(hidden(new Counted(true, 2)))
        .isNotEqualTo(hidden(new Counted(false, 1)));
    assertThat(inspector.snapshot("state", new Counted(true, 1)))
        .isNotEqualTo(inspector.snapshot("state", new Counted(true, 2)));
  }

  @Test
  void a_field_exemption_on_a_class_applies_only_inside_instances_of_that_class() {
    assertThat(hidden(new Declaring(true, 1, new Count(1)))).isEqualTo(hidden(new Declaring(true, 2, new Count(2))))
        .isNotEqualTo(hidden(new Declaring(false, 1, new Count(1))));
    assertThat(hidden(new Count(1))).isNotEqualTo(hidden(new Count(2)));
  }

  @Test
  void an_annotation_on_a_nested_class_is_rejected_if_it_exempts_an_unknown_field_from_comparison() {
    assertThatThrownBy(() -> hidden(new Misnaming(1))).isInstanceOf(BadAdapterException.class)
        .hasMessageContainingAll("flops", "[flips]");
  }

  @Test
  void the_hidden_state_check_ignores_an_exempt_field_even_inside_an_immutable_object() {
    ExplorableSystem system = AnnotatedSystem.of((Supplier<?>) Lamps::new).start(
        TraceHeader.of("Lamp", "Lamp", "test", List.of("on")), new TraceState(0, TraceState.INIT, Map.of(), Map.of()));
    Object off = system.hiddenState();

    system.perform("Flip", Map.of());
    assertThat(system.hiddenState()).isNotEqualTo(off);
    system.perform("Flip", Map.of());
    assertThat(system.hiddenState()).isEqualTo(off);
  }

  @Test
  void a_subclass_of_a_stateless_jdk_class_is_compared_by_its_fields() {
    assertThat(hidden(new TestClock(1))).isEqualTo(hidden(new TestClock(1))).isNotEqualTo(hidden(new TestClock(2)));
    assertThat(inspector.snapshot("state", new Silenced(new TestClock(1))))
        .isEqualTo(inspector.snapshot("state", new Silenced(new TestClock(2))));
  }

  @Test
  void a_subclass_of_a_stateful_jdk_class_cannot_be_inspected() {
    assertThatThrownBy(() -> hidden(new ClassLoader() {})).hasMessageContaining("cannot be inspected");
    assertThatThrownBy(() -> hidden(new Thread() {})).hasMessageContaining("cannot be inspected");
  }
}
