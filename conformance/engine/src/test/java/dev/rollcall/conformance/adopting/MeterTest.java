package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecStore;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.adopt.StoreFailures;
import dev.rollcall.conformance.adopt.Wanted;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.StoreFault;
import java.nio.file.Path;
import java.util.ConcurrentModificationException;
import org.junit.jupiter.api.Test;

/** Checks the injection of store failures into a class that keeps its state in a store. */
class MeterTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/Meter.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/Meter.cfg");

  /** The commit may or may not have been applied. */
  static class UnknownOutcome extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** A fake store that supports injected failures. */
  static class TestStore {
    final StoreFailures failures =
        new StoreFailures(IllegalStateException::new, ConcurrentModificationException::new, UnknownOutcome::new);
    private int value;
    private int writes;

    int read() {
      failures.call();
      return value;
    }

    void write(int next) {
      failures.commit(() -> value = next);
    }

    void note() {
      failures.commit(() -> writes++);
    }

    TestStore copy() {
      TestStore copy = new TestStore();
      copy.value = value;
      copy.writes = writes;
      return copy;
    }
  }

  static class Meter {
    TestStore store = new TestStore();

    /** Increments the counter, up to three. */
    boolean count() {
      int next = store.read() + 1;
      if (next > 3) {
        return false;
      }
      try {
        store.write(next);
      } catch (UnknownOutcome e) {
        settle(next);
      }
      return true;
    }

    /** Resolves an unknown commit outcome: repeats the write unless it was applied. */
    void settle(int next) {
      if (store.read() != next) {
        store.write(next);
      }
    }

    StoreFailures failures() {
      return store.failures;
    }

    int value() {
      return store.value;
    }

    Meter copy() {
      return copyTo(new Meter());
    }

    Meter copyTo(Meter copy) {
      copy.store = store.copy();
      return copy;
    }
  }

  /** Maps the meter to the actions and variables of its specification. */
  @SpecState(copy = "copy")
  interface MeterSpec {
    @SpecAction(refusal = "it is full")
    boolean count();

    @SpecVariable("count")
    int value();

    @SpecStore
    StoreFailures failures();
  }

  @Test
  void a_class_that_resolves_unknown_commit_outcomes_conforms() {
    var faults = Conformance.check(SPEC, CFG, MeterSpec.class, Meter::new).faults();
    assertThat(faults.total(StoreFault.Kind.UNKNOWN_COMMITTED)).isEqualTo(3);
    assertThat(faults.total(StoreFault.Kind.UNKNOWN_NOT_COMMITTED)).isEqualTo(3);
    assertThat(faults.total(StoreFault.Kind.UNAVAILABLE)).as("at the read and at the commit").isEqualTo(2 * 3);
  }

  @Test
  void a_blind_retry_after_an_unknown_commit_outcome_is_detected() {
    class Careless extends Meter {
      @Override
      void settle(int next) {
        count();
      }

      @Override
      Meter copy() {
        return copyTo(new Careless());
      }
    }

    assertThatThrownBy(() -> Conformance.check(SPEC, CFG, MeterSpec.class, Careless::new))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("after an unknown outcome", "Injected failure: UNKNOWN_COMMITTED");
  }

  @Test
  void a_step_with_two_commits_is_detected_by_a_failure_between_them() {
    class Chatty extends Meter {
      @Override
      boolean count() {
        if (value() < 3) {
          store.note();
        }
        return super.count();
      }

      @Override
      Meter copy() {
        return copyTo(new Chatty());
      }
    }

    Conformance torn = Conformance.of(SPEC, CFG, MeterSpec.class, Chatty::new).without(Check.UNKNOWN_OUTCOME);
    assertThatThrownBy(torn::check).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("the step failed on an injected store failure", "Injected failure: ");
  }

  @Test
  void a_step_may_make_any_number_of_store_calls_if_failure_injection_is_off() {
    class Thorough extends Meter {
      @Override
      boolean count() {
        for (int i = 0; i < 10_000; i++) {
          store.read();
        }
        return super.count();
      }

      @Override
      Meter copy() {
        return copyTo(new Thorough());
      }
    }

    Conformance.of(SPEC, CFG, MeterSpec.class, Thorough::new).without(Check.UNKNOWN_OUTCOME, Check.TORN_STEP).check();
  }

  /** An adapter whose action method receives the counter's expected next value as a hint. */
  @SpecState(copy = "copy")
  interface HintedMeterSpec {
    @SpecAction(value = "Count", refusal = "it is full")
    boolean countTo(@Wanted("count") Integer next);

    @SpecVariable("count")
    int value();

    @SpecStore
    StoreFailures failures();
  }

  @Test
  void a_step_still_receives_the_expected_next_value_as_a_hint_when_a_store_failure_is_injected() {
    class Hinted extends Meter {
      @SuppressWarnings("unused") // Called by reflection through the adapter interface.
      boolean countTo(Integer next) {
        return store.value < 3 && next.equals(store.value + 1) && count();
      }

      @Override
      Meter copy() {
        return copyTo(new Hinted());
      }
    }

    assertThat(Conformance.check(SPEC, CFG, HintedMeterSpec.class, Hinted::new).faults().total()).isPositive();
  }
}
