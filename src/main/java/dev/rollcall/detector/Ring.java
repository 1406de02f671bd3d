package dev.rollcall.detector;

import dev.rollcall.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;

/**
 * Selects the nodes whose heartbeats a member monitors: a fixed number of those that follow it on the ring of node ids.
 * Nodes that need no further failure vote from the member are not counted, so monitoring gradually advances through any
 * number of consecutive dead nodes. Stateless.
 *
 * <p>TLA+: not modelled; in the spec, a node may monitor every other node.
 */
public final class Ring {
  private Ring() {}

  /**
   * Returns the nodes whose heartbeats {@code self} monitors, in ring order: the next {@code count} nodes that still
   * need its failure vote, plus the nodes along the way that it already suspects. A suspected node stays monitored
   * until it is marked Failed or sends another heartbeat.
   *
   * <p>Suspected nodes are not counted, because {@code self} has already voted against them. Otherwise two survivors,
   * each followed on the ring by many dead nodes, would monitor disjoint nodes forever, and no dead node would get a
   * second vote.
   *
   * @param alive the nodes that send heartbeats: all of them, or enough of those after {@code self} to reach the count
   * @param doomed the nodes with enough votes to be marked Failed, which are not counted either
   * @param suspected the nodes against which {@code self} has a valid vote
   */
  public static List<NodeId> watched(
      NodeId self, int count, NavigableSet<NodeId> alive, Set<NodeId> doomed, Set<NodeId> suspected) {
    List<NodeId> ring = new ArrayList<>(alive.tailSet(self, false));
    ring.addAll(alive.headSet(self, false));
    List<NodeId> watched = new ArrayList<>();
    int unsettled = 0;
    for (NodeId node : ring) {
      boolean isSettled = doomed.contains(node) || suspected.contains(node);
      if (!isSettled && ++unsettled > count) {
        break;
      }
      if (!isSettled || suspected.contains(node)) {
        watched.add(node);
      }
    }
    return watched;
  }
}
