package dev.rollcall;

/**
 * Receives callbacks when actors start and stop on a member.
 *
 * <p>By default, callbacks are invoked one at a time in event order, on the same executor and under the same rules as
 * those of {@link MembershipListener}. With {@link ClusterMember.Builder#actorExecutor}, callbacks for different actors
 * run concurrently.
 *
 * <p>A callback is a notification and may be stale by the time it runs. Use {@link Actors#runs} to check whether the
 * actor may act now, and {@link Actors#fence} to protect its writes.
 *
 * <p>When the lease expires, the member deactivates its actors. If it regains the lease and still hosts an actor, it
 * activates that actor again, in the same epoch.
 */
public interface ActorListener {
  /** A listener that ignores all events. */
  ActorListener SILENT = new ActorListener() {};

  /**
   * Invoked when the actor starts on this member, because it was activated, placed or moved here, or because the
   * lease was regained. The start is decided only while the lease is valid, and the callback may then wait up to 50 ms
   * for the log and the metrics. After a lease expiry, an actor that stays here starts only once
   * {@link MembershipListener#leaseRegained} has returned.
   *
   * <p>If this method throws, the actor does not run on this member and {@link #deactivated} is not invoked. The
   * primary then moves the actor to another member, or this member retries later.
   *
   * @param epoch the actor's epoch. It is higher than in any earlier activation, except that a restart after a lease
   *     expiry repeats it
   */
  default void activated(ActorId actor, long epoch) {}

  /**
   * Invoked when this member no longer runs the actor. All work for the actor must end before this method returns. A
   * leaving member waits up to {@code drainTimeout} for the callback before it releases the actor. During the callback,
   * {@link Actors#fence} already returns an empty result for the actor.
   *
   * <p>If {@code drainTimeout} elapses, the lease expires or the node is marked as failed, {@link #activated} may be
   * invoked on another member while this callback is still running. Protect work that must not run twice with the
   * actor's {@linkplain Actors#fence fence}, which is safe in all of these cases.
   */
  default void deactivated(ActorId actor, long epoch) {}
}
