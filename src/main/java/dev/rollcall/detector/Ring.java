package dev.rollcall.detector;

import dev.rollcall.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;

/**
 * Selects the successors that a member watches on the ring of node ids. Nodes that need no further vote from the member
 * do not count towards its window, so a run of dead nodes longer than the window is detected in stages. Stateless.
 *
 * <p>TLA+: none; in the spec a node may watch every other node.
 */
public final class Ring {
  private Ring() {}

  /**
   * Returns, in ring order, the next {@code count} nodes after {@code self} that are neither doomed nor suspected, plus
   * the suspected nodes between them. Those stay watched until they are marked Failed or send another heartbeat.
   *
   * <p>A suspected node does not count towards the window, because {@code self} has already voted. Otherwise two
   * survivors, each followed by a window full of dead nodes, would never give any dead node a second vote.
   *
   * @param alive the nodes that send heartbeats: all of them, or enough successors of {@code self} to fill the window
   * @param doomed the nodes with enough votes to be marked Failed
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
