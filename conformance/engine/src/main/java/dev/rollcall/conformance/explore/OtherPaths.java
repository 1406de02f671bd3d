package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import java.util.Optional;

/**
 * The code paths of a system's steps that {@link ExplorableSystem#perform} does not take, such as a batch. They are
 * compared with the plain step, which exploration compares with the spec.
 */
public interface OtherPaths {
  /**
   * Runs an enabled step on its other paths. Leaves the system in an arbitrary state.
   *
   * @param from the snapshot in which the step is enabled
   * @param counts receives the store failures that were injected
   */
  Optional<InvariantViolation> violatedBy(ActionInstance step, Object from, FaultCounts counts);
}
