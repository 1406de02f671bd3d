package dev.rollcall;

/**
 * A node that accepts actors, and its current load. Immutable.
 *
 * @param actors the number of actors placed on the node
 * @param tags the application-defined tags of the node; see {@link ClusterMember.Builder#tag}
 * @param onTrial whether the node has repeatedly failed to start actors. Unless all nodes are on trial, it receives at
 *     most one of the actors that a strategy assigns to it, and the strategy is invoked again for the rest
 */
public record NodeLoad(NodeId node, long actors, Tags tags, boolean onTrial) {
  /** Creates the load of a node that is not on trial. */
  public NodeLoad(NodeId node, long actors, Tags tags) {
    this(node, actors, tags, false);
  }
}
