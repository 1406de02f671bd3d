package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;

/**
 * A deterministic system that reports each step's footprint: the data that the step reads or writes. A step behaves
 * identically in all states with an equal footprint, so injecting store failures in one such state is enough.
 */
public interface Footprints extends ExplorableSystem {
  /**
   * Returns the step's footprint, as an immutable copy of current values. It covers all data that the step read or
   * wrote while {@linkplain #track tracked}. Two footprints are equal only if they belong to the same step and cover
   * the same data.
   */
  Object footprint(ActionInstance step);

  /** Runs a callback that executes the step, and adds all data that it reads or writes to the step's footprint. */
  void track(ActionInstance step, Runnable executions);
}
