package dev.rollcall;

/**
 * Opens a worker for each actor that a member runs. A worker stays open while its actor runs on the member and the
 * member's lease is valid. The member closes the worker when the actor stops or the lease expires. If the member still
 * hosts the actor when it regains the lease, it opens a new worker in the same epoch.
 *
 * <p>Calls for one actor are serialized, so a worker is closed before the next one is opened. Calls for different
 * actors run concurrently. Calls may block and are never interrupted. If {@link #open} returns while the lease is
 * expired, or after the {@linkplain ClusterMember.Builder#startTimeout start timeout}, the worker is closed
 * immediately. A worker that implements {@link ActorWorker} learns why it is closed, and can report a failure. These
 * calls are not ordered with the callbacks of the {@link MembershipListener}.
 *
 * <p>A leaving member waits up to {@code drainTimeout} for a worker to close before it releases the actor. If that time
 * elapses, the lease expires or the node is marked as failed, another member may open a worker while this one is still
 * closing. So a worker writes only with the fence that {@link #open} received, which is safe in all of these cases.
 *
 * <p>At most 64 workers close at once, so blocked closes delay further ones. Use the store in {@code close} only for
 * {@link ActorWorker.CloseReason#HANDOVER}, because it may be unavailable otherwise.
 *
 * <p>An open may wait for the {@linkplain Actors#worker worker} of another actor, provided that the waits form no
 * cycle. If all threads for opening are in use, that worker gets an extra one at once, provided that the open calls
 * {@code get} or {@code join} on its future, on the same member. After any other kind of wait, such as a remote call,
 * that takes at least a lease, and the member must know that the open needs another actor. So if a gateway or another
 * thread does the routing, call {@link Actors#locate} in the open first.
 *
 * <p>An {@linkplain ClusterMember.Builder#actorExecutor actor executor} gets no extra threads, so give it one for each
 * open that can wait. {@link Complaint.Code#LISTENER_BLOCKED} names the opens that cannot proceed.
 *
 * @see ClusterMember.Builder#actorFactory
 */
@FunctionalInterface
public interface ActorFactory {
  /**
   * Starts the work for an actor and returns without waiting for that work to finish.
   *
   * <p>An external system sees only the fence's token, which stays the same when a worker is reopened on the same host.
   * To distinguish the workers there, increment your own counter in a fenced transaction here, and send that number.
   *
   * @param fence the fence for the worker's writes; its token is the actor's epoch. Fencing is needed because a paused
   *     process closes its workers late. No write under it commits once the next worker has opened, even in this epoch
   * @param actor the actor to start
   * @return the worker, whose {@code close} method must stop all of its work. If {@code close} throws, the exception is
   *     logged and the worker is considered closed. Returning null is treated as a failed start
   * @throws Exception if the actor cannot start. It then does not run on this member: the primary moves it to another
   *     member, or this member retries later
   */
  AutoCloseable open(ActorId actor, Fence fence) throws Exception;
}
