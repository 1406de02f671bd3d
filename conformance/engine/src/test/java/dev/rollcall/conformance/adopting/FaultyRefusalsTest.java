package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.ConformanceTests;
import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.adopt.Unobserved;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;

/** Checks that a refusal with a side effect is detected, even if the next refusal undoes it. */
class FaultyRefusalsTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/Fifo.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/Fifo.cfg");

  /**
   * A faulty queue: each refused put toggles between FIFO and LIFO order. Two puts are tried on a full queue, so their
   * side effects cancel out.
   */
  static class Switching {
    final Deque<Integer> items = new ArrayDeque<>();
    private boolean takesLast;

    @SpecAction
    boolean put(@In("Items") int i) {
      takesLast ^= items.size() == 2;
      return items.size() < 2 && items.add(i);
    }

    @SpecAction
    boolean take() {
      return (takesLast ? items.pollLast() : items.pollFirst()) != null;
    }

    @SpecVariable
    List<Integer> held() {
      return List.copyOf(items);
    }
  }

  /** A faulty queue in which each refused put toggles a hidden flag that blocks the queue. */
  @Unobserved("held")
  static class Blocking {
    private int size;
    private boolean isBlocked;

    @SpecAction
    boolean put(@In("Items") int i) {
      if (size == 2) {
        isBlocked = !isBlocked;
        return false;
      }
      size++;
      return true;
    }

    @SpecAction
    boolean take() {
      if (size == 0 || isBlocked) {
        return false;
      }
      size--;
      return true;
    }
  }

  /** A faulty queue that keeps a refused item. The item appears in the spec variable, but not in snapshots. */
  static class Leaking {
    @SpecState
    List<Integer> items = List.of();
    private final AtomicInteger refused = new AtomicInteger();

    @SpecAction
    boolean put(@In("Items") int i) {
      refused.set(items.size() == 2 ? i : 0);
      items = Stream.concat(items.stream(), Stream.of(i)).limit(2).toList();
      return refused.get() == 0;
    }

    @SpecAction
    boolean take() {
      refused.set(0);
      boolean isTaken = !items.isEmpty();
      items = items.stream().skip(1).toList();
      return isTaken;
    }

    @SpecVariable
    List<Integer> held() {
      return refused.get() == 0 ? items : List.of(refused.get());
    }
  }

  @Test
  void a_refused_step_that_changes_a_variable_is_detected_even_if_the_snapshot_fields_are_unchanged() {
    assertThatThrownBy(Conformance.of(SPEC, CFG, AnnotatedSystem.of(Leaking::new))::check)
        .isInstanceOf(AssertionError.class).hasMessageContaining("trying Put(i = ");
  }

  @Test
  void a_walk_through_the_state_graph_detects_two_refused_steps_whose_side_effects_cancel_out() {
    assertThatThrownBy(Conformance.of(SPEC, CFG, AnnotatedSystem.of(Switching::new))::check)
        .isInstanceOf(AssertionError.class).hasMessageContainingAll("DIVERGED", "was also asked for Put(i = ");
  }

  @Test
  void two_refused_steps_whose_side_effects_cancel_out_are_detected_even_if_a_variable_is_unobserved() {
    assertThatThrownBy(Conformance.of(SPEC, CFG, AnnotatedSystem.of(Blocking::new))::check)
        .isInstanceOf(AssertionError.class).hasMessageContainingAll("DIVERGED", "was also asked for Put(i = ");
  }

  @Test
  void trace_replay_detects_two_refused_steps_whose_side_effects_cancel_out() {
    List<DynamicTest> traces =
        ConformanceTests.perTrace(Conformance.of(SPEC, CFG, AnnotatedSystem.of(Switching::new))).toList();
    assertThat(traces).anySatisfy(
        trace -> assertThatThrownBy(trace.getExecutable()::execute).hasMessageContaining("was also asked for Put"));
  }
}
