package dev.rollcall.conformance.tlc;

/** Receives the progress of a TLC run about once a second, on a single thread that is not a TLC worker. */
@FunctionalInterface
public interface ProgressListener {
  void onProgress(Progress progress);

  /**
   * Receives a description of work that does not advance the search's counters, such as a liveness check. It may be
   * called often, and from any thread.
   */
  default void onPhase(String description) {}

  /**
   * A snapshot of the search's counters.
   *
   * @param generated states generated, initial ones included; see {@link RunStats#generated}
   * @param distinct distinct states found
   * @param queued states waiting to be expanded
   * @param depth longest of the shortest paths so far, in states
   * @param seconds since the run began
   */
  record Progress(long generated, long distinct, long queued, int depth, double seconds) {}
}
