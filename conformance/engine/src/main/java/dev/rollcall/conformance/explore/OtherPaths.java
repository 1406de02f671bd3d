package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import java.util.Optional;

/**
 * The alternative code paths for a system's steps, such as running a step in a batch. {@link ExplorableSystem#perform}
 * does not take them. Their results are compared with that of the ordinary step, which exploration in turn compares
 * with the spec.
 */
public interface OtherPaths {
  /** The rule that a step declares all its reads, so that they are fetched in one round trip. */
  String READS_ARE_DECLARED = "ReadsAreDeclared";

  /**
   * Runs an enabled step on its other paths. Leaves the system in an arbitrary state.
   *
   * @param from the snapshot in which the step is enabled
   * @param counts receives the store failures that were injected
   */
  Optional<InvariantViolation> violatedBy(ActionInstance step, Object from, FaultCounts counts);
}
