package dev.rollcall;

/**
 * Opens a worker for each actor that a member runs. The worker is open while the actor runs there under a valid lease.
 * The member closes it when the actor stops, and when the lease expires. If the member still has the actor when it
 * regains the lease, it opens a new worker in the same epoch.
 *
 * <p>Calls for one actor come one at a time, so a worker is closed before the next one is opened. Calls for different
 * actors come at the same time. They may block, and are not interrupted: a worker that {@link #open} returns
 * while the lease is expired is closed at once.
 *
 * @see ClusterMember.Builder#actorFactory
 */
@FunctionalInterface
public interface ActorFactory {
  /**
   * Starts the work for an actor, and returns without waiting for that work to end.
   *
   * @param fence for the worker's writes, because a process that pauses closes its workers late. Its token is the
   *     actor's epoch
   * @return the worker, whose {@code close} must end all its work. What that throws is logged, and the worker counts as
   *     closed. Null counts as a failed start
   * @throws Exception if the actor cannot start, with the same effect as in {@link ActorListener#activated}
   */
  AutoCloseable open(ActorId actor, Fence fence) throws Exception;
}
