package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.BadAdapterException;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecStore;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.adopt.StoreFailures;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ReplayedSystem.NotDeterministicException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the exploration of a class that cannot be copied: each state is reached by replaying its steps. */
class WithoutCopyTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/FileLocks.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/FileLocks.cfg");

  private final AtomicInteger created = new AtomicInteger();
  private final AtomicInteger open = new AtomicInteger();
  private final AtomicInteger maxOpen = new AtomicInteger();

  class Locks implements AutoCloseable {
    @SpecVariable
    final Set<Integer> locked = new HashSet<>();

    Locks() {
      created.incrementAndGet();
      maxOpen.accumulateAndGet(open.incrementAndGet(), Math::max);
    }

    @SpecAction(refusal = "it overlaps")
    boolean lock(@In("Offsets") int at) {
      return locked.stream().allMatch(other -> Math.abs(other - at) > 1) && locked.add(at);
    }

    @SpecAction(refusal = "it is not locked")
    boolean unlock(@In("Offsets") int at) {
      return locked.remove(at);
    }

    @Override
    public void close() {
      open.decrementAndGet();
    }
  }

  private static Conformance of(Supplier<Locks> locks) {
    return Conformance.of(SPEC, CFG, AnnotatedSystem.of(locks));
  }

  @AfterEach
  void every_object_was_closed_once_before_the_next_was_created() {
    assertThat(open).hasValue(0);
    assertThat(maxOpen).hasValue(1);
  }

  @Test
  void exploration_by_replay_creates_at_most_one_new_instance_of_a_conforming_class_per_step() {
    Exploration found = of(Locks::new).without(Check.LIVE_WALK).check();

    assertThat(found.reached()).isEqualTo(8);
    assertThat(found.performed()).isEqualTo(20);
    assertThat(found.coverage().refusals().total()).isEqualTo(44);
    assertThat(found.audited()).isZero();
    assertThat(AnnotatedSystem.of(Locks::new).impossibleChecks()).containsOnlyKeys(Check.HIDDEN_STATE);
    // One object for each of the 64 steps tried, 64 more for the final determinism check, and a few for startup.
    assertThat(created.get()).isLessThanOrEqualTo(64 + 64 + 8 + 5);
  }

  @Test
  void a_side_effect_of_an_earlier_refused_step_cannot_mask_a_missing_guard() {
    Conformance masking = of(() -> new Locks() {
      private boolean hasRefused;

      @Override
      boolean lock(int at) {
        boolean taken = super.lock(at) || (at == 3 && locked.contains(2) && !hasRefused && locked.add(at));
        hasRefused |= !taken;
        return taken;
      }
    });

    assertThatThrownBy(masking::check).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("trying Lock(at = 3)", "did what the spec forbids");
  }

  @Test
  void a_refusal_that_changes_a_variable_diverges() {
    Conformance clearing = of(() -> new Locks() {
      @Override
      boolean unlock(int at) {
        if (!locked.contains(at)) {
          locked.clear();
        }
        return super.unlock(at);
      }
    });

    assertThatThrownBy(clearing::check).isInstanceOf(AssertionError.class).hasMessageContaining("trying Unlock");
  }

  @Test
  void a_walk_through_the_state_graph_detects_a_refused_step_that_changes_internal_state() {
    Conformance sticking = of(() -> new Locks() {
      private boolean isStuck;

      @Override
      boolean lock(int at) {
        isStuck = isStuck || !super.lock(at);
        return !isStuck;
      }
    });

    assertThatThrownBy(sticking::check).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("The implementation refuses because", "In each state on the way");
  }

  @Test
  void an_exception_from_a_step_is_reported_as_a_divergence_even_if_closing_the_object_also_throws() {
    Conformance crashing = of(() -> new Locks() {
      private boolean isBroken;

      @Override
      boolean unlock(int at) {
        isBroken = locked.size() == 2;
        if (isBroken) {
          throw new IllegalStateException("two locks");
        }
        return super.unlock(at);
      }

      @Override
      public void close() {
        super.close();
        if (isBroken) {
          throw new IllegalStateException("broken");
        }
      }
    });

    assertThatThrownBy(crashing::check).isInstanceOf(AssertionError.class).hasMessageContaining("two locks");
  }

  final class StoredLocks extends Locks {
    @SpecStore
    private final StoreFailures store =
        new StoreFailures(IllegalStateException::new, IllegalStateException::new, IllegalStateException::new);
    private final boolean writesEarly;

    StoredLocks(boolean writesEarly) {
      this.writesEarly = writesEarly;
    }

    @Override
    boolean unlock(int at) {
      boolean isLocked = writesEarly ? locked.remove(at) : locked.contains(at);
      store.commit(() -> locked.remove(at));
      return isLocked;
    }
  }

  @Test
  void store_failures_are_injected_without_snapshots() {
    assertThat(of(() -> new StoredLocks(false)).without(Check.UNKNOWN_OUTCOME).check().faults().total()).isPositive();
    assertThatThrownBy(of(() -> new StoredLocks(true)).without(Check.UNKNOWN_OUTCOME)::check)
        .isInstanceOf(AssertionError.class).hasMessageContaining("Injected failure:");
  }

  @Test
  void an_exception_from_close_is_an_adapter_error() {
    Conformance failing = of(() -> new Locks() {
      @Override
      public void close() {
        super.close();
        if (!locked.isEmpty()) {
          throw new IllegalStateException("still locked");
        }
      }
    });

    assertThatThrownBy(failing::check).isInstanceOf(BadAdapterException.class)
        .hasMessageContainingAll("close() threw", "still locked");
  }

  @Test
  void state_shared_between_instances_of_the_class_under_test_is_reported_as_nondeterminism() {
    Set<Integer> everLocked = new HashSet<>();
    Conformance sharing = of(() -> new Locks() {
      @Override
      boolean lock(int at) {
        return !everLocked.contains(at - 1) && !everLocked.contains(at) && super.lock(at) && everLocked.add(at);
      }
    });

    assertThatThrownBy(sharing::check).isInstanceOf(NotDeterministicException.class)
        .hasMessageContainingAll("not deterministic", "after Lock(at = 0)", "static fields", "@SpecState");
  }

  @Test
  void a_step_that_fails_only_once_is_reported_as_nondeterminism() {
    AtomicInteger calls = new AtomicInteger();
    Conformance flaky = of(() -> new Locks() {
      @Override
      boolean unlock(int at) {
        return (locked.size() < 2 || !locked.contains(at) || calls.incrementAndGet() > 1) && super.unlock(at);
      }
    });

    assertThatThrownBy(flaky::check).isInstanceOf(NotDeterministicException.class);
  }

  @Test
  void a_varying_refusal_message_does_not_count_as_nondeterminism() {
    of(() -> new Locks() {
      @SpecAction(refusedBy = IllegalStateException.class)
      @Override
      boolean lock(@In("Offsets") int at) {
        if (!super.lock(at)) {
          throw new IllegalStateException("object " + created + " refuses");
        }
        return true;
      }
    }).check();
  }

  @Test
  void objects_are_closed_even_if_the_adapter_does_not_match_the_spec() {
    Conformance misfit = of(() -> new Locks() {
      @SpecAction
      @Override
      boolean lock(@In("{0}") int at) {
        return super.lock(at);
      }
    });

    assertThatThrownBy(misfit::check).hasMessageContaining("the adapter does not list it");
  }
}
