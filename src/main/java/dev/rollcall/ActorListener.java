package dev.rollcall;

/**
 * Is told which actors a member runs. Calls come in the order of the events, one at a time, together with the calls of
 * {@link MembershipListener}, and under the same rules. With {@link ClusterMember.Builder#actorExecutor}, calls for
 * different actors come at the same time. A call is news, not a permission: only the member and the actor's fence can
 * tell whether the actor may act now.
 */
public interface ActorListener {
  /** Ignores all events. */
  ActorListener SILENT = new ActorListener() {};

  /**
   * The member runs the actor: it was activated here or moved here. The call begins only under a valid lease; after
   * {@link MembershipListener#leaseLost} it waits until the lease is regained. If this method throws, the actor does
   * not run here. The primary then moves it to another member, or this member tries again later. {@link #deactivated}
   * is not called for an activation that failed.
   *
   * @param epoch the number of this activation, higher than the number of any earlier activation of the actor
   */
  default void activated(ActorId actor, long epoch) {}

  /**
   * The member no longer runs the actor; it stopped before this call. The actor must end all its work before the call
   * returns. A member that leaves waits for these calls before it releases its actors, but at most for {@code
   * drainTimeout}.
   *
   * <p>After {@code drainTimeout}, or when the lease is over or the node was failed, another member may receive {@link
   * #activated} while this call still runs. So put work that must not happen twice behind the actor's {@link
   * Actors#fence fence}, which always holds.
   */
  default void deactivated(ActorId actor, long epoch) {}
}
