package dev.rollcall;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Chooses the nodes for actors that have to move, or have no host yet. The primary calls it on a worker thread, one call
 * at a time. The call may take long, and may call the member; its actors wait meanwhile. A call that takes longer than a
 * lease, or throws, shows in the member's health. After an exception, the primary calls again at the next poll.
 *
 * <p>A member that leaves calls it too. If it throws then, or takes longer than a poll interval, the primary moves the
 * actors. {@link Actors#place} calls it at its own member. If it throws then, the future completes with that exception.
 */
@FunctionalInterface
public interface PlacementStrategy {

  /**
   * Chooses a node for each actor. Leave out actors that no node can take now. A late answer still counts for the
   * actors that still have to move, if the member is still primary in the same term.
   *
   * @param candidates the actors that need a node; at least one
   * @param loads the nodes that take actors, each with the number of its actors; may be empty
   * @return the new node of each actor that is to move; other actors stay where they are
   */
  Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, SortedMap<NodeId, Long> loads);

  /**
   * Chooses as the other method does, for a strategy that also depends on the tags of nodes. Members call this method.
   *
   * @param nodes the nodes that take actors; may be empty
   */
  default Map<ActorId, NodeId> chooseAmong(List<MigrationCandidate> candidates, Collection<NodeLoad> nodes) {
    SortedMap<NodeId, Long> loads = new TreeMap<>();
    nodes.forEach(load -> loads.put(load.node(), load.actors()));
    return choose(candidates, loads);
  }

  /**
   * Returns the most actors that a node may have; empty, the default, for no limit. Several members choose at the same
   * time, each from numbers that may be out of date. So a strategy cannot keep a limit by its choices alone. The
   * transaction that writes a choice checks this limit, and the strategy is asked again if the node has become full.
   * Actors that are chosen for a node beyond its limit are treated as if they had been left out.
   *
   * <p>It is called after {@link #chooseAmong}, on the same thread, for each node that was chosen. {@link
   * Actors#activate} and {@link Actors#move} ask no strategy, so they may exceed the limit.
   */
  default OptionalLong limit(NodeLoad node) {
    return OptionalLong.empty();
  }
}
