package dev.rollcall.detector;

import dev.rollcall.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;

/**
 * Selects the nodes that a member monitors: a fixed number of its successors on the ring of node ids. A node stops
 * counting towards that number once it needs no further failure vote from the member. Monitoring therefore advances
 * through any run of dead nodes. Stateless.
 *
 * <p>Unlike a random or stored assignment, the ring needs no agreement between nodes. {@code docs/architecture.md}
 * shows that it detects every dead node.
 *
 * <p>TLA+: not modelled; in the spec, a node may monitor every other node.
 */
public final class Ring {
  private Ring() {}

  /**
   * Returns the nodes that {@code self} monitors, in ring order. These are the next {@code count} nodes that still need
   * its failure vote, plus any suspected nodes along the way. A suspected node stays monitored until it is marked
   * Failed or sends another heartbeat.
   *
   * <p>Suspected nodes do not count towards the limit, because {@code self} has already voted against them. If they
   * counted, two survivors could each monitor a different run of dead nodes forever, and no dead node would get a
   * second vote.
   *
   * @param alive the nodes that send heartbeats; a subset suffices if it has enough successors of {@code self}
   * @param doomed the nodes with enough votes to be marked Failed; they do not count towards the limit either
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
