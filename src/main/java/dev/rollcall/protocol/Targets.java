package dev.rollcall.protocol;

import dev.rollcall.Electorate;
import dev.rollcall.NodeId;
import dev.rollcall.detector.Ring;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.PrimaryRecord.Holder;
import dev.rollcall.protocol.schema.Registry;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Selects the nodes whose heartbeats a member monitors. Stateless and thread-safe.
 *
 * <p>TLA+: {@code Watched}. Monitoring fewer nodes than the spec allows is safe: it only yields fewer failure votes.
 */
@FunctionalInterface
public interface Targets {
  /**
   * Monitors the primary and the next few live nodes on the ring of node ids. {@link Ring} explains why this suffices
   * to detect every dead node.
   */
  Targets RING = Targets::onRing;

  /**
   * Reads the heartbeats of the nodes to monitor.
   *
   * @param registry uses snapshot reads, so that polls never conflict with heartbeats
   * @return the heartbeats, excluding this member's own
   */
  SortedMap<NodeId, Heartbeat> read(NodeContext context, Registry registry);

  private static SortedMap<NodeId, Heartbeat> onRing(NodeContext context, Registry registry) {
    NodeId self = context.self();
    int count = context.config().successors();
    Set<NodeId> doomed = Set.of();
    Set<NodeId> suspected = Set.of();
    if (registry.hasSuspicions()) {
      Electorate failureVotes = registry.failureVotes(context.config().votes());
      doomed = failureVotes.doomed();
      suspected = failureVotes.suspectedBy(self);
    }
    NavigableMap<NodeId, Heartbeat> following =
        registry.successors(self, (int) Math.min(Integer.MAX_VALUE, (long) count + doomed.size() + suspected.size()));
    SortedMap<NodeId, Heartbeat> targets = new TreeMap<>();
    Ring.watched(self, count, following.navigableKeySet(), doomed, suspected)
        .forEach(node -> targets.put(node, following.get(node)));
    registry.readable(registry::primary, PrimaryRecord.NONE).holder().map(Holder::node)
        .filter(primary -> !primary.equals(self) && !targets.containsKey(primary))
        .ifPresent(primary -> registry.readable(() -> registry.heartbeat(primary), Optional.<Heartbeat>empty())
            .ifPresent(beat -> targets.put(primary, beat)));
    return targets;
  }
}
