package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.Footprints;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.replay.ActionInstance;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Skips failure injection for a step if it has already passed in a state with the same footprint. Not thread-safe.
 *
 * <p>This is sound because a footprint is recorded only if it covers everything that each execution touched, and each
 * execution with an unknown outcome left it as the fault-free one did. In another state with that footprint, each
 * execution reads the same values, so it writes the same values and touches nothing else. A failed execution therefore
 * changes nothing there either, and a resolved one ends like the fault-free one, which is checked in every state.
 */
public final class FootprintCache {
  private static final List<StoreFault> UNKNOWN =
      List.of(StoreFault.UNKNOWN_COMMITTED, StoreFault.UNKNOWN_NOT_COMMITTED);

  private final Footprints system;
  private final Set<Object> done = new HashSet<>();

  public FootprintCache(Footprints system) {
    this.system = system;
  }

  /** Runs {@code check}, which throws on failure, unless it has already passed for the same step and footprint. */
  public void runOnce(ActionInstance step, Object from, Runnable check) {
    system.restore(from);
    Object before = system.footprint(step);
    if (done.contains(before)) {
      return;
    }
    system.track(step, () -> {
      check.run();
      boolean endsAlike = endsAlike(step, from);
      system.restore(from);
      if (endsAlike && system.footprint(step).equals(before)) {
        done.add(before);
      }
    });
  }

  private boolean endsAlike(ActionInstance step, Object from) {
    system.restore(from);
    system.perform(step.action(), step.params());
    Object after = system.footprint(step);
    return UNKNOWN.stream().allMatch(fault -> {
      system.restore(from);
      return system.performUnder(fault, step.action(), step.params()).isPresent()
          && system.footprint(step).equals(after);
    });
  }
}
