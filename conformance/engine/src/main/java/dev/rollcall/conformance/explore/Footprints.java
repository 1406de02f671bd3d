package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;

/**
 * A deterministic system that can tell which part of its state a step uses. Where that part is the same in two states,
 * the step runs the same way in both, also under store failures, so those need to be injected only once.
 */
public interface Footprints extends ExplorableSystem {
  /**
   * Returns the present value of all that the step has read or written while it was {@linkplain #track tracked}. Two
   * footprints are equal only if they are of the same step and cover the same part of the state. Immutable.
   */
  Object footprint(ActionInstance step);

  /** Runs executions of the step, and adds all that they read or write to its footprint. */
  void track(ActionInstance step, Runnable executions);
}
