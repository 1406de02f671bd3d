package dev.rollcall;

/**
 * Receives callbacks when this member gains or loses leadership in an {@link Election}. Callbacks for one election are
 * invoked in order, one at a time; callbacks for different elections may run concurrently. A callback may block, but
 * doing so delays a handover; see {@link #lost}.
 */
public interface ElectionListener {

  /**
   * Invoked when this member becomes the leader. If this method throws, the member gives up leadership, invokes
   * {@link #lost}, and re-enters the election after one lease duration.
   *
   * @param term the new term, higher than that of any earlier leader, including this member
   */
  default void gained(long term) {}

  /**
   * Invoked when this member's term has ended, after its jobs have been interrupted. All work for the term must end
   * before this method returns. If the member resigns or leaves, it waits up to {@code drainTimeout} for this callback
   * before a successor can be elected. If its lease has expired, other members do not wait.
   *
   * <p>Also invoked when this listener is {@linkplain Election#removeListener removed} during a term, which continues.
   */
  default void lost(long term) {}
}
