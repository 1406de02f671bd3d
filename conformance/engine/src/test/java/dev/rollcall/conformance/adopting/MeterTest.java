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

/** A class that keeps its state in a store, and a store that fails. */
class MeterTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/Meter.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/Meter.cfg");

  /** The commit may or may not have been applied. */
  static class UnknownOutcome extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Stands for the real store in tests. */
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

  /** The class under verification. */
  static class Meter {
    TestStore store = new TestStore();

    /** Counts one more, up to three. */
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

    /** Finds out whether the number was written, and writes it if not. */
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

  /** The meter under the names of its specification. */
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
  void a_class_that_settles_what_it_does_not_know_counts_each_step_once() {
    var faults = Conformance.check(SPEC, CFG, MeterSpec.class, Meter::new).faults();
    assertThat(faults.total(StoreFault.Kind.UNKNOWN_COMMITTED)).isEqualTo(3);
    assertThat(faults.total(StoreFault.Kind.UNKNOWN_NOT_COMMITTED)).isEqualTo(3);
    assertThat(faults.total(StoreFault.Kind.UNAVAILABLE)).as("at the read and at the commit").isEqualTo(2 * 3);
  }

  @Test
  void a_class_that_just_tries_again_is_caught_counting_twice() {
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
        .hasMessageContainingAll("after an unknown outcome", "The store: UNKNOWN_COMMITTED");
  }

  @Test
  void a_class_that_writes_in_two_parts_is_caught_between_them() {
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
        .hasMessageContainingAll("the step failed on an injected store failure", "The store: ");
  }

  @Test
  void a_store_that_does_not_fail_can_be_called_as_often_as_one_likes() {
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

  /** A meter that is told what to show, and asks no questions. */
  @SpecState(copy = "copy")
  interface ToldMeterSpec {
    @SpecAction(value = "Count", refusal = "it is full")
    boolean countTo(@Wanted("count") Integer next);

    @SpecVariable("count")
    int value();

    @SpecStore
    StoreFailures failures();
  }

  @Test
  void a_class_is_told_what_is_wanted_also_where_the_store_fails() {
    class Told extends Meter {
      @SuppressWarnings("unused") // The interface stands for it.
      boolean countTo(Integer next) {
        return store.value < 3 && next.equals(store.value + 1) && count();
      }

      @Override
      Meter copy() {
        return copyTo(new Told());
      }
    }

    assertThat(Conformance.check(SPEC, CFG, ToldMeterSpec.class, Told::new).faults().total()).isPositive();
  }
}
