package dev.rollcall;

/**
 * Is told when this member gains and loses the lead in an {@link Election}. The calls about one election come in order,
 * one at a time; those about others may come at the same time. A call may block, but not forever: see {@link #lost}.
 */
public interface ElectionListener {

  /** @param term the number of this leader, higher than that of any earlier one, also of this same member */
  default void gained(long term) {}

  /**
   * The lead is over, and the jobs have been interrupted. All work for it must end before the call returns. A member
   * that resigns or leaves waits for this before another can be elected, at most for the {@code drainTimeout}. A member
   * that lost its lease cannot make others wait.
   */
  default void lost(long term) {}
}
