package dev.rollcall;

import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/**
 * Runs actors at a {@link ClusterMember}, and finds the hosts of other actors. An actor runs at one member at a time,
 * and only under the live lease of that member. When the member fails or leaves, the primary moves the actor to another
 * member. Thread-safe.
 *
 * <p>Calls of {@link #activate}, {@link #place}, {@link #deactivate} and {@link #move} for one actor take effect in the
 * order in which they were made.
 *
 * <p>Futures complete on the threads that wait for the store. They complete exceptionally
 *
 * <ul>
 *   <li>with {@link dev.rollcall.store.StoreUnavailableException} or {@link DamagedValueException} if the store cannot
 *       be read,
 *   <li>with {@link CancellationException} once the member is closed,
 *   <li>with any other exception that the store throws.
 * </ul>
 *
 * <p>A caller that no longer waits may cancel the future. Then the member drops a call of {@link #activate}, {@link
 * #place} or {@link #locate} that it has not begun.
 */
public interface Actors {

  /**
   * Runs the actor here, if it has no host or is already here. This may take several tries.
   *
   * @return completes with the epoch in which the actor runs here. Completes exceptionally with {@link
   *     ActorRefusedException} if the actor does not run here. The reason is {@code PLACED_ELSEWHERE} if the actor has
   *     another host, even a dead one: the primary will move the actor. It is {@code NOT_IN_THIS_STATE} if this member
   *     has not joined, or is leaving. Completes exceptionally with {@link
   *     dev.rollcall.store.OutcomeUnknownException} if it is not known whether the store committed; the member then
   *     keeps trying until it knows. It also does so after an unexpected error of the store, with which the future then
   *     completes, so the actor may still start here
   */
  CompletableFuture<Long> activate(ActorId actor);

  /**
   * Makes sure that the actor has a host. If it has none, the {@link PlacementStrategy} of this member chooses one
   * among the members that take actors, this one or another, which then starts to run the actor. This member itself
   * need not take any. An actor that has a host stays there.
   *
   * @return completes with the actor's placement, as {@link #locate} returns it; the host may not have started the
   *     actor yet. Completes exceptionally as the future of {@link #activate} does, with the reason {@code
   *     TARGET_NOT_ACTIVE} if no member takes the actor now, and with any exception that the strategy throws
   * @throws UnsupportedOperationException if these are not the actors of a {@link ClusterMember} that comes from {@link
   *     ClusterMember#builder}, and cannot place any
   */
  default CompletableFuture<Placement> place(ActorId actor) {
    throw new UnsupportedOperationException(getClass().getName() + " cannot place actors");
  }

  /**
   * Stops the actor and removes its host, once {@link ActorListener#deactivated} has returned, or after the {@code
   * drainTimeout}. So the actor does not start elsewhere before its work here has ended.
   *
   * <p>A callback may wait for the future. If it is a callback of this actor, the host is removed without waiting for
   * it. Any other callback invokes {@code deactivated} itself meanwhile, if that would be queued behind it. Wait for
   * each future separately there: one that combines several cannot do so, and completes only after the {@code
   * drainTimeout}.
   *
   * @return completes when the actor has no host. Completes exceptionally as the future of {@link #activate} does;
   *     after an unknown outcome the member keeps trying to remove the host
   */
  CompletableFuture<Void> deactivate(ActorId actor);

  /**
   * Moves an actor that runs here to another node. It stops here first, as with {@link #deactivate}. Call this at the
   * member that runs the actor, see {@link #locate}.
   *
   * @return completes with the new place, where the actor starts soon. Completes exceptionally with {@link
   *     ActorRefusedException}: the reason is {@code NOT_PLACED_HERE} if it does not run here, and {@code
   *     TARGET_NOT_ACTIVE} if the other node is this one, is no Active member, or takes no actors. If the store fails
   *     later, the primary moves the actor
   */
  default CompletableFuture<Placement> move(ActorId actor, NodeId node) {
    throw new UnsupportedOperationException(getClass().getName() + " cannot move actors");
  }

  /**
   * Returns where the actor is placed. While the actor waits to be moved, this is a process that is gone or has
   * released it.
   */
  CompletableFuture<Optional<Placement>> locate(ActorId actor);

  /** Returns whether this member runs the actor now: the actor is placed here and the lease holds. */
  boolean runs(ActorId actor);

  /**
   * Returns a copy of the actors that this member runs, each with its epoch. Empty if the lease has expired. An actor
   * whose start has had to wait for the lease is included once {@link ActorListener#activated} has begun.
   */
  SortedMap<ActorId, Long> running();

  /** Returns how many actors this member runs. Zero if the lease is over. */
  int count();

  /**
   * Returns a fence for the actor's writes. Checked in the transaction that writes, it holds whatever happens in
   * between. Empty if the actor does not run here, see {@link #runs}; never throws. If the actor stops after this call,
   * {@link Fence#check} throws {@link StaleFenceException}.
   */
  Optional<Fence> fence(ActorId actor);
}
