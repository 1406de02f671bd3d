package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.Footprints;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.replay.ActionInstance;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Skips failure injection for a step that has already passed it in a state with the same footprint, that is, the same
 * values of all data that the step reads or writes. Not thread-safe.
 *
 * <p>This is sound because a footprint is cached only if it covers all data that any execution accessed, and if
 * executions with an unknown commit outcome left the same values as the fault-free execution. In another state with
 * that footprint, each execution reads the same values, so it writes the same values and accesses nothing else. There
 * too, a failed execution changes nothing, and an execution with an unknown outcome ends like the fault-free one, which
 * is checked in every state.
 */
public final class FootprintCache {
  private static final List<StoreFault> UNKNOWN =
      List.of(StoreFault.UNKNOWN_COMMITTED, StoreFault.UNKNOWN_NOT_COMMITTED);

  private final Footprints system;
  private final Set<Object> done = new HashSet<>();

  public FootprintCache(Footprints system) {
    this.system = system;
  }

  /**
   * Runs {@code check}, which throws on failure, unless it has already passed for this step in a state where the data
   * that the step accesses was the same.
   */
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
