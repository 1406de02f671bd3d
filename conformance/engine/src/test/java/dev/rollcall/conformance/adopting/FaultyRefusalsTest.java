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

  /** Each refused put switches the end from which items are taken. A full queue refuses two. */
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

  /** Each refused put blocks or unblocks the queue. */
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

  /** A queue that leaks a refused item into its variable, through a field outside its declared state. */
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
  void a_refusal_that_changes_a_variable_but_not_the_declared_state_diverges() {
    assertThatThrownBy(Conformance.of(SPEC, CFG, AnnotatedSystem.of(Leaking::new))::check)
        .isInstanceOf(AssertionError.class).hasMessageContaining("trying Put(i = ");
  }

  @Test
  void side_effects_of_refusals_that_cancel_out_are_detected_in_a_walk() {
    assertThatThrownBy(Conformance.of(SPEC, CFG, AnnotatedSystem.of(Switching::new))::check)
        .isInstanceOf(AssertionError.class).hasMessageContainingAll("DIVERGED", "was also asked for Put(i = ");
  }

  @Test
  void side_effects_of_refusals_that_cancel_out_are_detected_with_unobserved_variables() {
    assertThatThrownBy(Conformance.of(SPEC, CFG, AnnotatedSystem.of(Blocking::new))::check)
        .isInstanceOf(AssertionError.class).hasMessageContainingAll("DIVERGED", "was also asked for Put(i = ");
  }

  @Test
  void side_effects_of_refusals_that_cancel_out_are_detected_in_a_replay() {
    List<DynamicTest> traces =
        ConformanceTests.perTrace(Conformance.of(SPEC, CFG, AnnotatedSystem.of(Switching::new))).toList();
    assertThat(traces).anySatisfy(
        trace -> assertThatThrownBy(trace.getExecutable()::execute).hasMessageContaining("was also asked for Put"));
  }
}
