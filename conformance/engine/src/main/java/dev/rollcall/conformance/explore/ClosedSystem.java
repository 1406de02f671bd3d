package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A system that also models its environment and the model's bounds, so that its whole state graph can be explored
 * without TLC. Each step must have a single successor.
 */
public interface ClosedSystem extends ExplorableSystem {

  @Override
  VariableMap project();

  /** Returns all environment steps. Together with {@link #instances()}, they are all the steps of the spec. */
  List<ActionInstance> environment();

  /** Returns whether the spec allows the environment to take this step now. */
  boolean isPossible(ActionInstance ofEnvironment);

  /** Returns the names of the CONSTRAINTs that {@link #satisfies} can evaluate. */
  default List<String> constraints() {
    return List.of();
  }

  /** Returns whether the current state satisfies the named CONSTRAINT. */
  default boolean satisfies(String constraint) {
    throw new IllegalArgumentException("this system has no constraint named " + constraint);
  }

  /** Returns the names of the properties that {@link #violatedInvariants} checks. */
  default Set<String> properties() {
    return Set.of();
  }

  /**
   * Returns the invariants that were violated between the latest step's commit and its reply. The spec has no such
   * intermediate state. It depends on the step and not only on the target state, so it is checked even if the target
   * was visited before. Whenever this list is not empty, {@link #violatedInvariants} must not be empty either.
   */
  default List<InvariantViolation> violatedInFlight() {
    return List.of();
  }

  /** Returns the action properties that the latest step violated, given the spec's variables before that step. */
  default List<InvariantViolation> violatedByStep(Map<String, Value> before) {
    return List.of();
  }
}
