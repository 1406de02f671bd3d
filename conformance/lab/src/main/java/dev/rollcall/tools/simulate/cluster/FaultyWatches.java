package dev.rollcall.tools.simulate.cluster;

import static dev.rollcall.tools.simulate.cluster.InjectedFault.DELAY_WATCHES;
import static dev.rollcall.tools.simulate.cluster.InjectedFault.FAIL_WATCHES;
import static dev.rollcall.tools.simulate.cluster.InjectedFault.FIRE_WATCHES;
import static dev.rollcall.tools.simulate.cluster.InjectedFault.LOSE_WATCHES;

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
public final class FaultyWatches {
  private static final List<InjectedFault> FAULTS = List.of(DELAY_WATCHES, FIRE_WATCHES, FAIL_WATCHES, LOSE_WATCHES);
  private static final long MAX_DELAY_NANOS = Duration.ofSeconds(4).toNanos();

  private final VirtualTime time;
  private final SplittableRandom random;
  private final Predicate<InjectedFault> shouldInject;
  private final Set<Watch> open = new LinkedHashSet<>();

  /** @param shouldInject decides whether to inject a fault into the next watch */
  FaultyWatches(VirtualTime time, SplittableRandom random, Predicate<InjectedFault> shouldInject) {
    this.time = time;
    this.random = random;
    this.shouldInject = shouldInject;
  }

  /** Wraps a watch of the store, and returns the future that the process sees. */
  CompletableFuture<Void> add(CompletableFuture<Void> real, boolean hasFaults) {
    Watch watch = new Watch(real);
    if (hasFaults) {
      watch.injectFaults();
    }
    return watch.delivered;
  }

  /** Applies the currently active faults to all open watches. */
  public void injectFaults() {
    List.copyOf(open).forEach(Watch::injectFaults);
  }

  private final class Watch {
    private final CompletableFuture<Void> delivered = new CompletableFuture<>();
    private InjectedFault fault;

    Watch(CompletableFuture<Void> real) {
      open.add(this);
      delivered.whenComplete((fired, failure) -> {
        open.remove(this);
        real.cancel(false);
      });
      real.whenComplete((fired, notCommitted) -> {
        if (notCommitted != null) {
          delivered.completeExceptionally(notCommitted);
        } else if (fault == null) {
          delivered.complete(null);
        } else if (fault == DELAY_WATCHES) {
          after(random.nextLong(MAX_DELAY_NANOS), () -> delivered.complete(null));
        }
      });
    }

    void injectFaults() {
      long later = random.nextLong(MAX_DELAY_NANOS);
      if (fault != null) {
        return;
      }
      fault = FAULTS.stream().filter(shouldInject).findFirst().orElse(null);
      if (fault == FIRE_WATCHES) {
        after(later, () -> delivered.complete(null));
      } else if (fault == FAIL_WATCHES) {
        after(later, () -> delivered.completeExceptionally(
            StoreUnavailableException.withoutStackTrace("the connection to the store was lost")));
      }
    }

    private void after(long nanos, Runnable action) {
      time.at(time.nowNanos() + nanos, action);
    }
  }
}
