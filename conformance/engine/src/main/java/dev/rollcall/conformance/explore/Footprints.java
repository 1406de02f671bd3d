package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;

/**
 * A deterministic system that reports the footprint of a step: the part of the state that it reads or writes. A step
 * behaves the same in all states with an equal footprint, so store failures need to be injected in only one of them.
 */
public interface Footprints extends ExplorableSystem {
  /**
   * Returns an immutable copy of the current values that the step accessed while {@linkplain #track tracked}. Two
   * footprints are equal only if they belong to the same step and cover the same part of the state.
   */
  Object footprint(ActionInstance step);

  /** Runs executions of the step, and adds all that they read or write to its footprint. */
  void track(ActionInstance step, Runnable executions);
}
