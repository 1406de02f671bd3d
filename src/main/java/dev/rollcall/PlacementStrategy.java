package dev.rollcall;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Chooses hosts for actors that have to move or have no host yet.
 *
 * <p>A member never invokes its strategy concurrently, and invokes it on background threads. A call may block, and the
 * affected actors wait in the meantime. It may call the member, but must not wait for {@link Actors#place}, which needs
 * the strategy itself. A call that throws or runs for longer than a lease duration is reported in the member's health.
 * The strategy is invoked by
 *
 * <ul>
 *   <li>the primary, for actors whose host has failed or has released them. It keeps retrying those that get no node.
 *       It calls the strategy even if no node accepts actors, and then ignores an exception.
 *   <li>a leaving member, for its own actors. Those that get no node within a poll interval are left to the primary.
 *       If the strategy has omitted an actor, the leave stops waiting for the primary after two poll intervals without
 *       a move.
 *   <li>a member that {@linkplain ClusterMember.Builder#rebalance rebalances} its actors. It understates its own load,
 *       may ask several times about one actor, and does not follow every choice.
 *   <li>the member on which {@link Actors#place} is called. If the strategy throws for the actor, the future fails with
 *       that exception.
 * </ul>
 *
 * <p>An omission, an invalid choice or an exception affects only its own actor. If a call throws, it is repeated for up
 * to seven single actors, the last of which may be from an earlier call. Once one gets an answer, it is repeated for
 * each half of the others. If none does, or after a poll interval, the remaining actors fail together. So to decline an
 * actor, omit it: exceptions can delay other actors, and can make a leave wait until {@code drainTimeout}. A declined
 * actor keeps running if it was to be rebalanced, and otherwise runs nowhere until it gets a node.
 *
 * <p>Nodes that are suspected of having failed are not offered, unless all are and the actor has no Active host. If the
 * strategy chooses a node in {@link MigrationCandidate#failedAt}, it is called again without those nodes.
 */
@FunctionalInterface
public interface PlacementStrategy {

  /**
   * Chooses a node for each actor. Omit actors that no node can currently accept. A late result is still applied to the
   * actors that need to move, provided that the member is still primary in the same term.
   *
   * @param candidates the actors that need a host; at least one, and at most 500
   * @param loads the nodes that accept actors, each with its number of actors; may be empty
   * @return the new node for each actor to move; omitted actors stay where they are
   */
  Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, SortedMap<NodeId, Long> loads);

  /**
   * Chooses a node for each actor, with access to the nodes' tags. This is the method that members invoke; by default
   * it delegates to {@link #choose}.
   *
   * @param nodes the nodes that accept actors; may be empty
   */
  default Map<ActorId, NodeId> chooseAmong(List<MigrationCandidate> candidates, Collection<NodeLoad> nodes) {
    SortedMap<NodeId, Long> loads = new TreeMap<>();
    nodes.forEach(load -> loads.put(load.node(), load.actors()));
    return choose(candidates, loads);
  }

  /**
   * Returns the maximum number of actors for a node. The default is empty, which means no limit.
   *
   * <p>Several members choose concurrently, from loads that may be stale, so a strategy cannot enforce a limit through
   * its choices alone. The transaction that writes a placement checks this limit, and the strategy is invoked again if
   * the node has become full. Actors assigned to a node beyond its limit are treated as omitted. If the node fills up
   * while an actor is stopping to move there, the primary places that actor.
   *
   * <p>This method is invoked after {@link #chooseAmong}, on the same thread, for each chosen node.
   * {@link Actors#activate} and {@link Actors#move} bypass the strategy, so they can exceed the limit.
   */
  default OptionalLong limit(NodeLoad node) {
    return OptionalLong.empty();
  }
}
