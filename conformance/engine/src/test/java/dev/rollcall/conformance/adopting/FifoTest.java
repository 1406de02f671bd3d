package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.MayDiffer;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnaskedStepException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that live walks, which never copy the object, find a bug that copying hides. */
class FifoTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/Fifo.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/Fifo.cfg");

  /** A ring buffer whose writes fail to wrap around. Copying hides the bug, because it resets the head. */
  static class Ring {
    private final int[] slots = new int[2];
    private int head;
    private int size;

    boolean put(int item) {
      if (size == slots.length) {
        return false;
      }
      slots[Math.min(head + size++, slots.length - 1)] = item;
      return true;
    }

    boolean take() {
      if (size == 0) {
        return false;
      }
      head = (head + 1) % slots.length;
      size--;
      return true;
    }

    List<Integer> held() {
      List<Integer> held = new ArrayList<>();
      for (int i = 0; i < size; i++) {
        held.add(slots[(head + i) % slots.length]);
      }
      return held;
    }

    Ring copy() {
      Ring copy = new Ring();
      held().forEach(copy::put);
      return copy;
    }
  }

  /** Maps the ring buffer to the actions and variables of its specification. */
  @SpecState(copy = "copy")
  @MayDiffer(of = Ring.class, field = "slots", reason = "it holds items that are gone")
  @MayDiffer(of = Ring.class, field = "head", reason = "a ring can begin anywhere")
  interface FifoSpec {
    @SpecAction(refusal = "it is full")
    boolean put(@In("Items") int i);

    @SpecAction(refusal = "it is empty")
    boolean take();

    @SpecVariable
    List<Integer> held();
  }

  /** An adapter that never calls put(8), although the spec does. The guard would go untested for that value. */
  interface NarrowFifo extends FifoSpec {
    @Override
    @SpecAction(refusal = "it is full")
    boolean put(@In("{7}") int i);
  }

  @Test
  void an_adapter_is_rejected_if_it_omits_parameter_values_that_the_spec_uses() {
    assertThatThrownBy(() -> Conformance.check(SPEC, CFG, NarrowFifo.class, Ring::new))
        .isInstanceOf(UnaskedStepException.class)
        .hasMessageContainingAll("at the start", "the spec takes Put(i = 8), but the adapter does not list it",
            "Widen");
  }

  @Test
  void a_walk_without_snapshots_detects_a_bug_that_is_hidden_when_the_object_is_copied() {
    Conformance conformance = Conformance.of(SPEC, CFG, FifoSpec.class, Ring::new);
    conformance.without(Check.LIVE_WALK).check();
    assertThatThrownBy(conformance::check).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("the implementation reaches a different state than the spec", "held");
  }
}
