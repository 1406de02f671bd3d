package dev.rollcall.tools.operate;

import dev.rollcall.NodeId;
import dev.rollcall.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The result of polling a cluster. Immutable.
 *
 * @param status the status at the latest poll
 * @param ages the ages of its heartbeats, from all polls
 * @param sample how long a heartbeat counts as recent
 * @param at wall-clock time of the latest poll
 */
public record ObservedCluster(ClusterStatus status, HeartbeatAges ages, Duration sample, Instant at) {

  /** Returns the Active nodes that sent a heartbeat within the sampling window. */
  public SortedSet<NodeId> activeWithRecentHeartbeat() {
    SortedSet<NodeId> beating = new TreeSet<>(status.electorate().active());
    beating.removeIf(node -> !isFresh(node));
    return beating;
  }

  /** Returns whether the node's latest heartbeat was sent within the sampling window. */
  boolean isFresh(NodeId node) {
    return ages.age(node).flatMap(HeartbeatAges.Age::beatWithin).filter(age -> age.compareTo(sample) <= 0).isPresent();
  }

  /** Returns whether a heartbeat was seen from every Joining, Active or Leaving node. */
  boolean allSentHeartbeat() {
    return allSentHeartbeatExcept(null);
  }

  /** Returns whether a heartbeat was seen from every Joining, Active or Leaving node except the given one. */
  public boolean allSentHeartbeatExcept(NodeId node) {
    return status.nodes().stream().filter(other -> other.state().isAlive() && !other.node().equals(node))
        .allMatch(other -> ages.hasBeaten(other.node()));
  }
}
