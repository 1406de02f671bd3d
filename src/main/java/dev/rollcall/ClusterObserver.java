package dev.rollcall;

import dev.rollcall.runtime.observer.RunningObserver;
import dev.rollcall.store.Store;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Follows a cluster without being a member: its members, their addresses and tags, and the primary. It also finds
 * actors. It never writes to the store, and no member knows of it. Thread-safe.
 *
 * <pre>{@code
 * try (ClusterObserver observer = ClusterObserver.open(store, "orders", listener)) {
 *   observer.primary().ifPresent(primary -> ...);
 *   observer.locate(cart).ifPresent(location -> send(request, location.host().address()));
 * }
 * }</pre>
 *
 * <p>The listener is first told the current state: {@code viewChanged}, {@code changed} and {@code joined} for each
 * member, and {@code primaryElected} if there is a primary. Then it is told each change once, in order, as the listener
 * of a member is; see {@link MembershipListener}. The events about a member's own lease and end do not occur. The
 * listener is called on the observer's thread. If it blocks, the observer learns nothing meanwhile, and continues
 * without a loss.
 *
 * <p>Answers come from the observer's memory, unless a method says otherwise. A watch of the store reports changes, so
 * answers are normally current. They may be out of date for up to ten seconds if a watch is lost, and for longer while
 * {@link #isCurrent} is false. After an outage of the store, the observer continues where it was.
 */
public interface ClusterObserver extends AutoCloseable {

  /** Observes a cluster without a listener. */
  static ClusterObserver open(Store store, String cluster) {
    return open(store, cluster, MembershipListener.SILENT);
  }

  /**
   * Observes a cluster. Reads its current state before it returns. If the store cannot be reached in time, returns an
   * observer that knows nothing yet, and keeps trying. If there is no cluster of this name, there are no members until
   * the first one joins.
   *
   * @param store not closed with the observer
   * @throws IllegalArgumentException if this is not a valid name of a cluster
   * @throws UnsupportedFormatException if this release does not know the format of the cluster's data
   */
  static ClusterObserver open(Store store, String cluster, MembershipListener listener) {
    return RunningObserver.open(store, cluster, listener);
  }

  /** Returns the name of the cluster. */
  String cluster();

  /** Returns the current view; {@link MembershipView#NONE} if there was none. */
  MembershipView view();

  /** Returns the members of the current view, with their addresses and tags. */
  SortedMap<NodeId, MemberInfo> members();

  /** Returns the primary; empty if there is none. */
  Optional<PrimaryInfo> primary();

  /**
   * Returns where an actor runs; empty if it has no host, or waits to be moved. The observer caches up to 65,536
   * locations, each for at most ten seconds, and watches up to 256 of them for changes. So a request may reach a former
   * host. That host does not run the actor: let it refuse the request, and call {@link #locateAgain}.
   *
   * <p>While the store is unavailable, returns the last known answer, however old, and {@link #isCurrent} is false.
   *
   * @throws dev.rollcall.store.StoreUnavailableException if the store is unavailable, and no answer is cached
   * @throws DamagedValueException if a value in the store cannot be read
   */
  Optional<ActorLocation> locate(ActorId actor);

  /**
   * Returns where an actor runs that was not found at this location. Reads the store, unless the observer has learned
   * of a later location since.
   *
   * @return this location again if the actor is still placed there and may not have started yet, or if the store is
   *     unavailable: wait a little
   * @throws dev.rollcall.store.StoreUnavailableException as {@link #locate} does
   * @throws DamagedValueException as {@link #locate} does
   */
  Optional<ActorLocation> locateAgain(ActorLocation wrong);

  /**
   * Returns the leader of an {@link Election}; empty if no member leads. Leaders are cached as {@link #locate} caches
   * actors, also during an outage of the store, and a watch reports the resignation of any of them. A request may still
   * reach a former leader: let a member that does not lead refuse it, and call {@link #leaderAgain}.
   *
   * @throws dev.rollcall.store.StoreUnavailableException if the store is unavailable, and no answer is cached
   * @throws DamagedValueException if a value in the store cannot be read
   */
  default Optional<LeaderInfo> leader(String election) {
    throw new UnsupportedOperationException("this observer cannot find leaders");
  }

  /**
   * Returns the leader of an election after this one has refused a request. Reads the store, unless the observer has
   * learned of a later term since.
   *
   * @return this leader again if the store still names it, or is unavailable: wait a little
   * @throws dev.rollcall.store.StoreUnavailableException as {@link #leader} does
   * @throws DamagedValueException as {@link #leader} does
   */
  default Optional<LeaderInfo> leaderAgain(String election, LeaderInfo wrong) {
    return leader(election);
  }

  /**
   * Returns whether the observer knows the current state. This is false before it has read the store for the first
   * time, while it cannot read the store, while its listener blocks for long, and after it was closed.
   */
  boolean isCurrent();

  /** Returns why the latest read of the store failed, or why changes are seen late; empty if all is well. */
  Optional<Complaint> complaint();

  /**
   * Stops. The other methods then return what was known last. The listener hears nothing afterwards. Waits for a call
   * of the listener that is under way, for at most five seconds, unless the listener itself closes the observer.
   * Closing again does nothing.
   */
  @Override
  void close();
}
