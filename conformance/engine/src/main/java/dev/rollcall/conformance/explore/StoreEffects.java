package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A system whose actions write to a store. An action that wrongly deletes data would still match the spec if it only
 * ran in states without such data. Exploration therefore records in which kinds of state each action runs, and mutates
 * the action's writes to confirm that a check then fails.
 */
public interface StoreEffects extends ExplorableSystem {
  /** Returns whether the action belongs to this system's protocol layer, not to a lower one such as membership. */
  boolean isOwn(String action);

  /**
   * Returns the variables in the store that the action must be seen to leave unchanged while they hold a non-initial
   * value. That shows that the action does not reset them.
   */
  Set<String> storedVariables(String action);

  /** Returns whether a node is alive now, other than the one that would take this step. */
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
