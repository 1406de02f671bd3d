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
import dev.rollcall.tools.simulate.Fleet;
import dev.rollcall.tools.simulate.FleetMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A fleet at a moment. Immutable.
 *
 * @param at virtual time
 * @param lanes the members, in their order
 * @param term of the latest election
 * @param primary the node that was elected then, if it is still in office
 * @param actors where actors run under a live lease
 */
record Scene(Duration at, List<Lane> lanes, long term, Optional<NodeId> primary, SortedMap<ActorId, NodeId> actors) {
  /** In how many parts a lease is shown. */
  static final int LEASE_PARTS = 4;

  /**
   * One member: what the store has of it, what its process knows, and what is done to it.
   *
   * @param record the state of its record in the store
   * @param incarnation of that record; 0 without one
   * @param suspectedBy the nodes whose votes against it count
   * @param up whether a process of it runs
   * @param joined whether the process has an incarnation
   * @param view number of the view that the process sees; 0 for none
   * @param believesPrimary whether the process was elected and has not resigned
   * @param leaseParts how much of its lease is left, from 0 for nothing to {@link #LEASE_PARTS}
   * @param cut whether it cannot reach the store
   * @param lost the nodes to which its links are cut
   */
  record Lane(
      NodeId node, NodeState record, long incarnation, SortedSet<NodeId> suspectedBy, boolean up, boolean joined,
      long view, boolean believesPrimary, int leaseParts, boolean paused, boolean cut, SortedSet<NodeId> lost) {
    boolean hasLease() {
      return leaseParts > 0;
    }

    boolean isPrimary() {
      return believesPrimary && hasLease();
    }
  }

  /** Returns the fleet as it is now, without disturbing it. */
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
        fleet.members().stream().filter(other -> other != member && fleet.isPartitioned(member, other))
            .map(FleetMember::node).collect(Collectors.toCollection(TreeSet::new));
    ProcessState process = member.process();
    long left = process.lease().leftNanos(member.reading());
    // What is left of the last part still counts as one.
    long parts = left == 0 ? 0 : 1 + (left - 1) * LEASE_PARTS / process.lease().duration().toNanos();
    return new Lane(member.node(), record.map(NodeStatus::state).orElse(NodeState.LEFT),
        record.map(NodeStatus::incarnation).orElse(0L), suspectedBy, member.isRunning(), process.isRunning(),
        process.view().number(), process.believesPrimary(), (int) parts, member.isPaused(), member.isCut(), lost);
  }

  /** Returns the members that act as primary, which are never two unless a rule is missing. */
  List<NodeId> acting() {
    return lanes.stream().filter(Lane::isPrimary).map(Lane::node).toList();
  }
}
