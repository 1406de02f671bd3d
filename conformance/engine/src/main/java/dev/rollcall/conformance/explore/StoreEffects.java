package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A system whose actions write to a store. Equal state graphs show that an action preserves data only if it runs in a
 * state that has such data. Exploration therefore records the situations in which each action runs, and mutates its
 * writes to confirm that a check fails.
 */
public interface StoreEffects extends ExplorableSystem {
  /** Returns whether this system verifies the action itself, rather than inheriting it from an underlying system. */
  boolean isOwn(String action);

  /** Returns the stored variables for which exploration must show that the action preserves a non-initial value. */
  Set<String> storedVariables(String action);

  /** Returns whether a node is alive now, other than the one that would take this step. */
  boolean isAnotherNodeAlive(ActionInstance step);

  /** Returns the mutants that would alter what the step just taken stored. Mutants are compared by identity. */
  List<? extends Mutant> mutantsOf(ActionInstance step);

  /** A mutation that drops or adds one store write of an action. */
  interface Mutant {
    String name();

    /** Runs the steps with this mutation active, and returns their result. */
    <T> T during(Supplier<T> steps);
  }
}
