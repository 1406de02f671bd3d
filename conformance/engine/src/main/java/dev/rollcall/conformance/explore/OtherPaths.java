package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import java.util.Optional;

/**
 * A system whose steps also run on code paths that {@link #perform} does not take, such as in a batch. The system
 * compares those paths with the plain step, which exploration compares with the spec.
 */
public interface OtherPaths extends ExplorableSystem {
  /**
   * Runs an enabled step on its other paths. Leaves the system in an arbitrary state.
   *
   * @param from the snapshot in which the step is enabled
   * @param counts receives the store failures that were injected
   */
  Optional<InvariantViolation> violatedOnOtherPaths(ActionInstance step, Object from, FaultCounts counts);
}
