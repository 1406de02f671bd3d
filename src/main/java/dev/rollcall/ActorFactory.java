package dev.rollcall;

/**
 * Opens a worker for each actor that a member runs. A worker stays open while its actor runs on the member and the
 * member's lease is valid. The member closes the worker when the actor stops or the lease expires. If the member still
 * hosts the actor when it regains the lease, it opens a new worker in the same epoch.
 *
 * <p>Calls for one actor are serialized, so a worker is closed before the next one is opened. Calls for different
 * actors run concurrently. Calls may block and are never interrupted. If {@link #open} returns while the lease is
 * expired, or after the {@linkplain ClusterMember.Builder#startTimeout start timeout}, the worker is closed
 * immediately. A worker that implements {@link ActorWorker} learns why it is closed, and can report a failure.
 *
 * <p>An open may wait for the {@linkplain Actors#worker worker} of another actor, provided that the waits form no
 * cycle. That worker can get an extra thread; {@code docs/guides/threads.md} has the conditions.
 *
 * @see ClusterMember.Builder#actorFactory
 */
@FunctionalInterface
public interface ActorFactory {
  /**
   * Starts the work for an actor and returns without waiting for that work to finish.
   *
   * @param fence the fence for the worker's writes; its token is the actor's epoch. Fencing is needed because a paused
   *     process closes its workers late. No write under it commits once the next worker has opened, even in this epoch
   * @param actor the actor to start
   * @return the worker, whose {@code close} method must stop all of its work. If {@code close} throws, the exception is
   *     logged and the worker is considered closed. Returning null is treated as a failed start
   * @throws Exception if the actor cannot start; handled like an exception from {@link ActorListener#activated}
   */
  AutoCloseable open(ActorId actor, Fence fence) throws Exception;
}
