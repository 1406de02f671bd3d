package dev.rollcall.tools.simulate;

import static dev.rollcall.tools.simulate.ScheduledAction.DELAY_WATCHES;
import static dev.rollcall.tools.simulate.ScheduledAction.FAIL_WATCHES;
import static dev.rollcall.tools.simulate.ScheduledAction.FIRE_WATCHES;
import static dev.rollcall.tools.simulate.ScheduledAction.LOSE_WATCHES;

import dev.rollcall.store.StoreUnavailableException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Injects faults into the watches of one process, at most one fault per watch. A fault also affects watches that are
 * already open, because an idle member sets no new ones. Not thread-safe.
 */
final class FaultyWatches {
  private static final List<ScheduledAction> FAULTS = List.of(DELAY_WATCHES, FIRE_WATCHES, FAIL_WATCHES, LOSE_WATCHES);
  private static final long LATE_NANOS = Duration.ofSeconds(4).toNanos();

  private final VirtualTime time;
  private final SplittableRandom random;
  private final Predicate<ScheduledAction> strikes;
  private final Set<Watch> open = new LinkedHashSet<>();

  /** @param shouldInject decides whether to inject a fault into the next watch */
  FaultyWatches(VirtualTime time, SplittableRandom random, Predicate<ScheduledAction> strikes) {
    this.time = time;
    this.random = random;
    this.strikes = strikes;
  }

  /** Wraps a watch of the store, and returns the future that the process sees. */
  CompletableFuture<Void> add(CompletableFuture<Void> real, boolean meetsFaults) {
    Watch watch = new Watch(real);
    if (meetsFaults) {
      watch.meetFaults();
    }
    return watch.told;
  }

  /** Applies the currently active faults to all open watches. */
  void meetFaults() {
    List.copyOf(open).forEach(Watch::meetFaults);
  }

  private final class Watch {
    private final CompletableFuture<Void> told = new CompletableFuture<>();
    private ScheduledAction fault;

    Watch(CompletableFuture<Void> real) {
      open.add(this);
      told.whenComplete((fired, failure) -> {
        open.remove(this);
        real.cancel(false);
      });
      real.whenComplete((fired, notCommitted) -> {
        if (notCommitted != null) {
          told.completeExceptionally(notCommitted);
        } else if (fault == null) {
          told.complete(null);
        } else if (fault == DELAY_WATCHES) {
          in(random.nextLong(LATE_NANOS), () -> told.complete(null));
        }
      });
    }

    void meetFaults() {
      long later = random.nextLong(LATE_NANOS);
      if (fault != null) {
        return;
      }
      fault = FAULTS.stream().filter(strikes).findFirst().orElse(null);
      if (fault == FIRE_WATCHES) {
        in(later, () -> told.complete(null));
      } else if (fault == FAIL_WATCHES) {
        in(later, () -> told.completeExceptionally(
            StoreUnavailableException.withoutStackTrace("the connection to the store was lost")));
      }
    }

    private void in(long nanos, Runnable action) {
      time.at(time.nowNanos() + nanos, action);
    }
  }
}
