package dev.rollcall;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The nodes that may vote and those that count towards a quorum, at one point in time. Immutable.
 *
 * <p>A quorum matters when the network is partitioned but all sides can still reach the store. Nodes with enough
 * failure votes (<em>doomed</em> nodes) do not count towards the quorum: the suspicions in the store show that their
 * leases have expired, so they cannot form another side of a partition. Failed nodes are excluded for the same reason.
 *
 * <p>TLA+: {@code Active}, {@code Voters}, {@code VotesNeeded}, {@code Doomed}, {@code Living}.
 *
 * @param active the nodes whose record is Active
 * @param joining the nodes whose record is Joining; they may suspect others, but do not count towards a quorum
 * @param suspicions for each suspected node, the voters whose suspicion is currently valid; nodes that are not
 *     suspected are omitted
 * @param votes the configured number of suspicions required to mark a node as failed
 */
public record Electorate(
    SortedSet<NodeId> active, SortedSet<NodeId> joining, SortedMap<NodeId, SortedSet<NodeId>> suspicions, int votes) {

  /**
   * @throws IllegalArgumentException if a node is both active and joining
   */
  public Electorate {
    active = NodeSet.of(active);
    joining = NodeSet.of(joining);
    suspicions = Collections.unmodifiableSortedMap(new TreeMap<>(suspicions));
    if (!Collections.disjoint(joining, active)) {
      throw new IllegalArgumentException("a node is both active " + active + " and joining " + joining);
    }
  }

  /**
   * Creates the electorate from nodes in any order. Takes linear time if the nodes are sorted.
   *
   * @throws IllegalArgumentException if a node is both active and joining
   */
  public Electorate(
      Collection<NodeId> active, Collection<NodeId> joining, SortedMap<NodeId, SortedSet<NodeId>> suspicions,
      int votes) {
    this(NodeSet.of(active), NodeSet.of(joining), suspicions, votes);
  }

  /** Returns the number of nodes that may suspect others. */
  public int voters() {
    return active.size() + joining.size();
  }

  /**
   * Returns the number of suspicions required to mark a node as failed: the configured number or half of the voters,
   * rounded up, whichever is smaller.
   */
  public int votesNeeded() {
    return Math.min(votes, (voters() + 1) / 2);
  }

  /** Returns whether the node has enough valid suspicions to be marked as failed. */
  public boolean isDoomed(NodeId node) {
    SortedSet<NodeId> against = suspicions.get(node);
    return (against == null ? 0 : against.size()) >= votesNeeded();
  }

  /** Returns the nodes, in any state, that have enough valid suspicions to be marked as failed. */
  public SortedSet<NodeId> doomed() {
    return NodeSet.of(suspicions.keySet().stream().filter(this::isDoomed).toList());
  }

  /** Returns the nodes against which the given voter has a valid suspicion. */
  public SortedSet<NodeId> suspectedBy(NodeId voter) {
    SortedSet<NodeId> suspected = new TreeSet<>();
    suspicions.forEach((target, voters) -> {
      if (voters.contains(voter)) {
        suspected.add(target);
      }
    });
    return suspected;
  }

  /** Returns the Active nodes that are not {@linkplain #isDoomed doomed}. */
  public SortedSet<NodeId> living() {
    return suspicions.isEmpty() ? active : NodeSet.of(active.stream().filter(node -> !isDoomed(node)).toList());
  }

  /** Returns the number of living nodes, including itself, that a living node must reach for a quorum. */
  public int quorumSize() {
    return living().size() / 2 + 1;
  }

  /** Returns a copy without the given node, and without the suspicions by it or against it. */
  public Electorate without(NodeId node) {
    SortedMap<NodeId, SortedSet<NodeId>> rest = new TreeMap<>();
    NodeSet gone = NodeSet.of(List.of(node));
    suspicions.forEach((target, voters) -> {
      NodeSet others = NodeSet.of(voters).without(gone);
      if (!target.equals(node) && !others.isEmpty()) {
        rest.put(target, others);
      }
    });
    return new Electorate(NodeSet.of(active).without(gone), NodeSet.of(joining).without(gone), rest, votes);
  }
}
