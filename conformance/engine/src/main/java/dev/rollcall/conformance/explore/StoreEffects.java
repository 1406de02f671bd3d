package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The store writes of a system's actions. An action that wrongly deletes data would still match the spec if it only
 * ran in states without such data. Exploration therefore records in which kinds of state each action runs, and mutates
 * the action's writes to confirm that a check then fails.
 */
public interface StoreEffects {
  /** Returns whether the action belongs to the system's protocol layer, not to a lower one such as membership. */
  boolean isOwn(String action);

  /**
   * Restores the state after a step that another instance of the system has executed, and treats that step as this
   * system's latest. The system must be in the step's source state.
   *
   * @param after the snapshot taken after the step
   */
  void restoreStep(ActionInstance step, Object after);

  /** Returns the violations that depend on the latest step's writes. May include other violations. */
  List<InvariantViolation> violatedByWrites();

  /**
   * Returns the stored variables to check for accidental resets. For each one, exploration must find a step of this
   * action that preserves a non-initial value.
   */
  Set<String> storedVariables(String action);

  /** Returns whether any node other than the step's own node is currently alive. */
  boolean isAnotherNodeAlive(ActionInstance step);

  /** Returns the mutants that would change the writes of the latest step. Mutants are compared by identity. */
  List<? extends Mutant> mutantsOf(ActionInstance step);

  /** A mutation that drops or adds one store write of an action. */
  interface Mutant {
    String name();

    /** Runs the steps with this mutation active, and returns their result. */
    <T> T during(Supplier<T> steps);
  }
}
