package dev.rollcall.tools.demo;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.NodeStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.status.SuspicionStatus;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * An immutable snapshot of the simulated cluster.
 *
 * @param at the virtual time
 * @param term the term of the latest election
 * @param primary the winner of that election, if it is still primary
 * @param actors the host of each actor that runs under a valid lease
 */
record Scene(Duration at, List<Lane> lanes, long term, Optional<NodeId> primary, SortedMap<ActorId, NodeId> actors) {
  /** The number of segments in the bar that shows the remaining lease. */
  static final int LEASE_PARTS = 4;

  /**
   * One member's stored record, local state and injected faults.
   *
   * @param incarnation the incarnation in the stored record, or 0 if there is no record
   * @param suspectedBy the nodes with valid failure votes against this member
   * @param up whether the member's process is running
   * @param joined whether the process has an incarnation
   * @param view the process's view number, or 0 if it has no view
   * @param believesPrimary whether the process was elected and has not resigned
   * @param leaseParts the remaining lease, from 0 (expired) to {@link #LEASE_PARTS}
   * @param cut whether the member is disconnected from the store
   * @param unreachable the nodes from which the member is partitioned
   */
  record Lane(
      NodeId node, NodeState record, long incarnation, SortedSet<NodeId> suspectedBy, boolean up, boolean joined,
      long view, boolean believesPrimary, int leaseParts, boolean paused, boolean cut, SortedSet<NodeId> unreachable) {
    boolean hasLease() {
      return leaseParts > 0;
    }

    boolean isPrimary() {
      return believesPrimary && hasLease();
    }
  }

  /** Takes a snapshot without affecting the simulation. */
  static Scene of(Fleet fleet, StatusReader reader) {
    Optional<ClusterStatus> status = reader.read();
    SortedMap<ActorId, NodeId> actors = new TreeMap<>();
    fleet.members().forEach(member -> member.actors().forEach(actor -> actors.put(actor, member.node())));
    return new Scene(fleet.time().now(), fleet.members().stream().map(member -> lane(fleet, member, status)).toList(),
        status.map(ClusterStatus::term).orElse(0L), status.flatMap(ClusterStatus::primary).map(PrimaryInfo::node),
        actors);
  }

  private static Lane lane(Fleet fleet, FleetMember member, Optional<ClusterStatus> status) {
    Optional<NodeStatus> record = status.flatMap(cluster -> cluster.node(member.node()));
    SortedSet<NodeId> suspectedBy = status.stream().flatMap(cluster -> cluster.suspicions().stream())
        .filter(suspicion -> suspicion.target().equals(member.node()) && suspicion.counts())
        .map(SuspicionStatus::voter).collect(Collectors.toCollection(TreeSet::new));
    SortedSet<NodeId> lost =
        fleet.members().stream().filter(other -> other != member && fleet.network().isPartitioned(member, other))
            .map(FleetMember::node).collect(Collectors.toCollection(TreeSet::new));
    ProcessState process = member.process();
    long left = process.lease().leftNanos(member.reading());
    // Round up, so that a valid lease always shows at least one segment.
    long parts = left == 0 ? 0 : 1 + (left - 1) * LEASE_PARTS / process.lease().duration().toNanos();
    return new Lane(member.node(), record.map(NodeStatus::state).orElse(NodeState.LEFT),
        record.map(NodeStatus::incarnation).orElse(0L), suspectedBy, member.isRunning(), process.isRunning(),
        process.view().number(), process.believesPrimary(), (int) parts, member.isPaused(), member.isCut(), lost);
  }

  /** Returns the members that act as primary: at most one, unless a protocol guard has been removed. */
  List<NodeId> acting() {
    return lanes.stream().filter(Lane::isPrimary).map(Lane::node).toList();
  }
}
