package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;

/**
 * A deterministic system that reports the footprint of a step: the part of the state that it reads or writes. A step
 * behaves the same in all states with an equal footprint, so store failures need to be injected in only one of them.
 */
public interface Footprints extends ExplorableSystem {
  /**
   * Returns the step's footprint: an immutable copy of the current values of all data that the step read or wrote while
   * {@linkplain #track tracked}. Two footprints are equal only if they belong to the same step and cover the same part
   * of the state.
   */
  Object footprint(ActionInstance step);

  /** Runs a callback that executes the step, and adds all data that it reads or writes to the step's footprint. */
  void track(ActionInstance step, Runnable executions);
}
