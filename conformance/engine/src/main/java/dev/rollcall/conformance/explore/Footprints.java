package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import java.util.BitSet;
import java.util.List;

/**
 * Records all inputs of a deterministic system's steps, so that a store failure need only run once for each
 * distinct input. Exploration runs every failure on a system without footprints.
 *
 * <p>The state consists of numbered <em>cells</em>, such as a stored key or the memory of a process. The answer of
 * {@link ExplorableSystem#mayHappenMeanwhile} must not depend on the state.
 */
public interface Footprints {
  /** The cells that some executions have read or written. */
  interface Footprint {
    /** Returns the cells, which the caller must not modify. A new key in a recorded range is among them. */
    BitSet cells();

    /** Returns a number that increases whenever an execution accesses something new. */
    int size();
  }

  /**
   * Returns a hash of each cell's current value, by cell number. An empty cell has 0, and may be omitted at the end.
   * Distinct values must have distinct hashes, up to the chance of a 64-bit collision.
   */
  long[] cells();

  /** Returns whether the cell holds a unique token, which only the execution that wrote it can recognize. */
  boolean holdsToken(int cell);

  Footprint newFootprint();

  /** Adds the accesses of steps to these footprints, until the next call. May be called while a step waits. */
  void recordInto(List<Footprint> footprints);

  /** Performs a step without the harness's additional checks, whose reads would enlarge its footprint. */
  StepResult repeat(ActionInstance step);
}
