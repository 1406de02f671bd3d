package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.Footprints;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.replay.ActionInstance;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Skips redundant failure injection. A step's footprint is the values of all data that it reads or writes. Once a step
 * has passed with one footprint, it is skipped in other states with that footprint. Not thread-safe.
 *
 * <p>This is sound because a footprint is cached only on two conditions. It must cover all data that any execution
 * accessed. Also, executions with an unknown commit outcome must have left the same values as the fault-free execution.
 * In another state with that footprint, each execution reads the same values, so it writes the same values and accesses
 * nothing else. A failed execution therefore still changes nothing, and an execution with an unknown outcome still
 * matches the fault-free one. The fault-free execution is checked in every state.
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
   * Runs {@code check}, which throws on failure. Skips it if this step has already passed in an equivalent state.
   * States are equivalent if the step accesses the same data, with the same values, in both.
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
