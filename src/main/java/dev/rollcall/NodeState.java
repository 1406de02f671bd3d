package dev.rollcall;

import java.util.EnumSet;
import java.util.Set;

/**
 * The state of a node's record, and the allowed transitions.
 *
 * <pre>
 * Left → Joining → Active → Leaving → Left      Left → Active: the first node of a cluster
 *                  Active → Failed  → Left      Joining → Left: gave up, or died, before it was a member
 * </pre>
 *
 * <p>TLA+: {@code registry} in ClusterMembership.
 */
public enum NodeState {
  /** Not part of the cluster; the store has no record of the node. */
  LEFT("Left"),
  /** Joining the cluster. The node monitors and suspects others, but does not count towards a quorum. */
  JOINING("Joining"),
  /** A member that votes and counts towards a quorum. */
  ACTIVE("Active"),
  /** A member that is draining and no longer votes. */
  LEAVING("Leaving"),
  /**
   * Marked as failed by its peers; the node neither votes nor counts towards a quorum. The record is retained until a
   * process of the node recovers it or it is forgotten.
   */
  FAILED("Failed");

  private final String specName;

  NodeState(String specName) {
    this.specName = specName;
  }

  /** Returns the name of this state in the TLA+ specification. */
  public String specName() {
    return specName;
  }

  /** Returns whether a node in this state renews its record by heartbeats. TLA+: {@code Alive}. */
  public boolean isAlive() {
    return this == JOINING || this == ACTIVE || this == LEAVING;
  }

  /** Returns whether a node in this state is in the view. TLA+: {@code Members}. */
  public boolean isMember() {
    return this == ACTIVE || this == LEAVING;
  }

  /** Returns whether a node in this state may suspect others and mark them as failed. TLA+: {@code Voters}. */
  public boolean isVoter() {
    return this == ACTIVE || this == JOINING;
  }

  /** Returns the states that may follow this one. */
  public Set<NodeState> successors() {
    return switch (this) {
      case LEFT -> EnumSet.of(JOINING, ACTIVE);
      case JOINING -> EnumSet.of(ACTIVE, LEFT);
      case ACTIVE -> EnumSet.of(LEAVING, FAILED);
      case LEAVING, FAILED -> EnumSet.of(LEFT);
    };
  }

  /**
   * Validates a transition from this state and returns {@code next}.
   *
   * @throws IllegalStateException if the transition is not allowed
   */
  public NodeState to(NodeState next) {
    if (!successors().contains(next)) {
      throw new IllegalStateException("a node cannot go from " + specName + " to " + next.specName
          + "; from there it can go to " + successors().stream().map(NodeState::specName).toList());
    }
    return next;
  }
}
