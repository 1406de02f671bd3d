package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The links between the nodes of a {@link Fleet}, and the probes that use them. A node's link to the store is a
 * {@link FaultyStore}. Not thread-safe.
 */
public final class FleetNetwork {
  private final Fleet fleet;
  /** The virtual time at which each partitioned link was cut. */
  private final Map<Link, Long> cut = new HashMap<>();
  private final Map<FleetMember, SimulatedProbes> probes = new HashMap<>();
  private boolean probing = true;

  /** A directed network link, which carries one node's probes to another and the replies. */
  private record Link(NodeId from, NodeId to) {}

  FleetNetwork(Fleet fleet) {
    this.fleet = fleet;
  }

  /** Cuts the link between two nodes: neither answers the other's probes. */
  public void partition(FleetMember a, FleetMember b) {
    partitionOneWay(a, b);
    partitionOneWay(b, a);
  }

  /** Prevents {@code from} from connecting to {@code to}. The opposite direction is unaffected. */
  public void partitionOneWay(FleetMember from, FleetMember to) {
    cut.putIfAbsent(new Link(from.node(), to.node()), fleet.time().nowNanos());
  }

  public void heal(FleetMember a, FleetMember b) {
    cut.remove(new Link(a.node(), b.node()));
    cut.remove(new Link(b.node(), a.node()));
  }

  /** Returns whether neither node can connect to the other. */
  public boolean isPartitioned(FleetMember a, FleetMember b) {
    return cut.containsKey(new Link(a.node(), b.node())) && cut.containsKey(new Link(b.node(), a.node()));
  }

  /** Returns whether the link between two nodes is cut in at least one direction. */
  public boolean isAnyWayPartitioned(FleetMember a, FleetMember b) {
    return cut.containsKey(new Link(a.node(), b.node())) || cut.containsKey(new Link(b.node(), a.node()));
  }

  /** Returns whether the link from one node to another has been cut for at least the given time. */
  boolean isCutFor(NodeId from, NodeId to, Duration atLeast) {
    Long since = cut.get(new Link(from, to));
    return since != null && fleet.time().nowNanos() - since >= atLeast.toNanos();
  }

  /** Disables probes for processes started from now on. They treat every node with recent heartbeats as reachable. */
  public void disableProbes() {
    probing = false;
  }

  public void enableProbes() {
    probing = true;
  }

  boolean hasProbes(FleetMember member) {
    return probes.containsKey(member);
  }

  PeerProbes probes(FleetMember member) {
    if (!probing) {
      probes.remove(member);
      return PeerProbes.NONE;
    }
    SimulatedProbes own = new SimulatedProbes(this, fleet.time(), member.node());
    probes.put(member, own);
    return own;
  }

  /** Returns whether a probe from one node to another would get a reply. */
  boolean answers(NodeId from, NodeId to) {
    FleetMember peer = fleet.member(to);
    return !cut.containsKey(new Link(from, to)) && peer != null && peer.isRunning() && !peer.isSuspended();
  }

  /** Returns whether a process had learned from its probes, by the given time, that the node is unreachable. */
  boolean hadProbeFailed(FleetMember from, NodeId to, long atNanos) {
    return hasProbes(from) && !probes.get(from).answered(to, atNanos).orElse(true);
  }

  /** Returns whether the probes of any running process arrive at the node. */
  boolean isProbed(NodeId node) {
    return probes.entrySet().stream().anyMatch(each -> each.getKey().isRunning() && each.getValue().hasReached(node));
  }

  /** Returns whether one node's probes of another had timed out by the given time. */
  boolean hasProbeTimedOut(NodeId from, NodeId to, long atNanos) {
    SimulatedProbes own = probes.get(fleet.member(from));
    return own != null && own.hasTimedOut(to, atNanos);
  }
}
