package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects hashes of the ClusterMembership states that a simulated cluster visits. Takes a sample after each run of a
 * member's event loop. A hash ignores node names, and reduces each term and view number to "current" or "stale". This
 * makes states comparable across simulations. Not thread-safe.
 */
final class AbstractStates {
  private final Fleet fleet;
  private final Set<Long> seen = new HashSet<>();

  AbstractStates(Fleet fleet) {
    this.fleet = fleet;
    fleet.afterEachRun(this::sample);
  }

  Set<Long> seen() {
    return seen;
  }

  private void sample() {
    try (Transaction transaction = fleet.store().begin()) {
      Registry registry = new Registry(transaction.snapshot(), fleet.keys());
      List<FleetMember> members = fleet.members();
      Map<NodeId, Long> byNode = new HashMap<>();
      members.forEach(member -> byNode.merge(member.node(), localHash(member, registry), Long::sum));
      long[] related = new long[members.size()];
      for (int i = 0; i < related.length; i++) {
        related[i] = hashWithPeers(members.get(i), registry, byNode);
      }
      Arrays.sort(related);
      seen.add(Arrays.stream(related).reduce(0, AbstractStates::mix));
    }
  }

  /** Hashes a process's state and node record, excluding references to other nodes. */
  private static long localHash(FleetMember member, Registry registry) {
    ProcessState process = member.process();
    ClockReading now = member.reading();
    NodeRecord record = registry.record(member.node());
    PrimaryRecord primary = registry.primary();
    long hash = record == null ? 0 : record.state().specName().hashCode();
    boolean[] flags = {process.isRunning(), process.lease().isLive(now), process.believesPrimary(),
        process.primaryTerm() == primary.term(), primary.isHeldBy(member.node()), member.isCut(),
        record != null && record.incarnation() == process.incarnation(),
        process.view().number() == registry.viewNumber()};
    return mix(hash, Arrays.hashCode(flags));
  }

  /**
   * Combines a process's own hash with the hashes of four groups of peers: the members of its view, the nodes that
   * suspect it, the nodes that it considers timed out, and the nodes partitioned from it.
   */
  private long hashWithPeers(FleetMember member, Registry registry, Map<NodeId, Long> byNode) {
    long hash = byNode.get(member.node());
    hash = mix(hash, sum(member.process().view().members(), byNode));
    hash = mix(hash, sum(registry.voters(member.node()), byNode));
    hash = mix(hash, sum(member.process().silent(member.reading()), byNode));
    return mix(hash, sum(fleet.members().stream().filter(other -> fleet.network().isAnyWayPartitioned(member, other))
        .map(FleetMember::node).toList(), byNode));
  }

  /** Combines the hashes of the given nodes, independently of their order. */
  private static long sum(Collection<NodeId> nodes, Map<NodeId, Long> byNode) {
    long sum = nodes.size();
    for (NodeId node : nodes) {
      sum += mix(1, byNode.getOrDefault(node, 0L));
    }
    return sum;
  }

  private static long mix(long hash, long next) {
    long mixed = (hash ^ next * 0x9E3779B97F4A7C15L) * 0xBF58476D1CE4E5B9L;
    return mixed ^ mixed >>> 31;
  }
}
