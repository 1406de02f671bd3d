package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A system whose actions write to a store. Equal state graphs show that an action leaves data alone only if some step
 * of it meets such data. So exploration records what the steps of each action have met, and alters their writes to see
 * that a check fails.
 */
public interface StoreEffects extends ExplorableSystem {
  /** Returns whether this system is the one that verifies the action, and not a system that this one builds on. */
  boolean isOwn(String action);

  /** Returns the stored variables that the action must be seen to preserve, where it does not change them. */
  Set<String> storedVariables(String action);

  /** Returns whether a node is alive now, other than the one that would take this step. */
  boolean isAnotherNodeAlive(ActionInstance step);

  /**
   * Returns the mutants with which this step, which was just taken, would have left something else in the store. Each
   * mutant is always the same object.
   */
  List<? extends Mutant> mutantsOf(ActionInstance step);

  /** This system with one write of an action dropped, or one added. */
  interface Mutant {
    String name();

    /** Returns the result of steps that the system takes as this mutant. */
    <T> T during(Supplier<T> steps);
  }
}
