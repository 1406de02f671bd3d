package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import java.util.BitSet;
import java.util.List;

/**
 * Records which parts of the state each step of a deterministic system reads or writes: the step's <em>footprint</em>.
 * Exploration then injects a store failure only once for each distinct content of that footprint, instead of in every
 * state. Without footprints, it injects every failure in every state.
 *
 * <p>The state is divided into numbered <em>cells</em>, such as a stored key or the memory of a process. A system with
 * footprints must answer {@link ExplorableSystem#mayHappenMeanwhile} independently of its state.
 */
public interface Footprints {
  /** The cells that a step has read or written in its recorded executions. */
  interface Footprint {
    /**
     * Returns the cells, which the caller must not modify. They include keys that were later added to a recorded range.
     */
    BitSet cells();

    /** Returns a number that increases whenever an execution accesses something new. */
    int size();
  }

  /**
   * Returns a hash of each cell's current value, by cell number. An empty cell has 0, and may be omitted at the end.
   * Distinct values must have distinct hashes, up to the chance of a 64-bit collision.
   */
  long[] cells();

  /**
   * Returns whether the cell holds a unique token, such as a commit receipt. Its value matters only to the execution
   * that wrote it.
   */
  boolean holdsToken(int cell);

  Footprint newFootprint();

  /**
   * Records the accesses of all following steps in these footprints, until the next call. May be called while a step
   * waits for its commit outcome.
   */
  void recordInto(List<Footprint> footprints);

  /** Performs a step without the harness's additional checks, whose reads would enlarge its footprint. */
  StepResult repeat(ActionInstance step);
}
