package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Skips the store failures of a step where they have been injected in an equal one. Belongs to one worker.
 *
 * <p>Why that is sound: a footprint is remembered only if it covered everything that each execution touched, and if
 * each settled execution left it exactly as the undisturbed one did. In another state with that footprint, each
 * execution reads the same values, so it writes the same values and touches nothing else. So a failed one changes
 * nothing there either, and a settled one ends in the same state as the undisturbed one, which is compared with the
 * spec in every state.
 */
final class EqualSteps {
  private static final List<StoreFault> UNKNOWN =
      List.of(StoreFault.UNKNOWN_COMMITTED, StoreFault.UNKNOWN_NOT_COMMITTED);

  private final Footprints system;
  private final Set<Object> done = new HashSet<>();

  EqualSteps(Footprints system) {
    this.system = system;
  }

  /**
   * Runs the check of a step under store failures, unless it has passed for an equal step.
   *
   * @param check throws if it fails
   */
  void unlessDone(ActionInstance step, Object from, Runnable check) {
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
