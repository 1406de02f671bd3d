package dev.rollcall.comparison.candidate;

/** Leader election with one product, used as its documentation recommends. A new instance is already a candidate. */
interface Recipe {
  /** The result of {@link #increment} for a rejected write. */
  long REJECTED = 0;

  /** Returns whether this process considers itself the leader now. */
  boolean isLeader();

  /**
   * Increments a counter in the product's store, and returns the new value or {@link #REJECTED}.
   *
   * @param fenced whether the store checks leadership in the same transaction. Otherwise only the caller's check of
   *     {@link #isLeader()} protects the write. Each kind of write has its own counter.
   */
  long increment(boolean fenced) throws Exception;

  /** Gives up leadership and shuts down gracefully. */
  void leave() throws Exception;

  /** Returns the name of the counter for a kind of write. */
  static String counter(boolean fenced) {
    return fenced ? "fenced" : "unfenced";
  }
}
