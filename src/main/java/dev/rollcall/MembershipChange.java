package dev.rollcall;

import java.util.Objects;

/**
 * A single membership change, which leads from one view to the next. Immutable.
 *
 * @param viewNumber the number of the view after the change. If the store no longer has the changes between two views,
 *     all of them carry the number of the later view
 * @param incarnation the process that joined, left or failed. Incarnations are unique within a cluster, and later
 *     processes of a node have higher ones
 * @param address the address of a node that joined; empty if it left or failed
 * @param tags the tags of a node that joined; empty if it left or failed
 */
public record MembershipChange(
    long viewNumber, NodeId node, Kind kind, long incarnation, String address, Tags tags) {

  /** What happened to a node. */
  public enum Kind {
    /** The node became a member, with a new process. */
    JOINED,
    /** The node's process left, and had not been marked as failed when it began to leave. */
    LEFT,
    /** The node was marked as failed. */
    FAILED
  }

  /** @throws IllegalArgumentException if the number of the view is negative, or the incarnation not positive */
  public MembershipChange {
    if (viewNumber < 0 || incarnation < 1) {
      throw new IllegalArgumentException(
          "view number " + viewNumber + " must be at least 0, and incarnation " + incarnation + " at least 1");
    }
    Objects.requireNonNull(node, "node");
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(address, "address");
    Objects.requireNonNull(tags, "tags");
  }

  /** Creates a change without address and tags. */
  public MembershipChange(long viewNumber, NodeId node, Kind kind, long incarnation) {
    this(viewNumber, node, kind, incarnation, "", Tags.NONE);
  }
}
