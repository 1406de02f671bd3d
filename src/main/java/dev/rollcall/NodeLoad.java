package dev.rollcall;

/**
 * A node that takes actors. Immutable.
 *
 * @param actors how many are placed there
 * @param tags what its application says about it, see {@link ClusterMember.Builder#tag}
 * @param onTrial whether the node has kept failing to start actors. Unless all nodes have, it gets at most one of those
 *     that a strategy gives it, and the strategy is asked again for the others
 */
public record NodeLoad(NodeId node, long actors, Tags tags, boolean onTrial) {
  /** Creates the load of a node that is not on trial. */
  public NodeLoad(NodeId node, long actors, Tags tags) {
    this(node, actors, tags, false);
  }
}
