package dev.rollcall;

import java.util.Comparator;

/**
 * A process that hosts actors. The incarnation distinguishes it from earlier and later processes of the same node.
 * Immutable.
 *
 * @param node the node of the process
 * @param incarnation the incarnation of the process
 */
public record ActorHost(NodeId node, long incarnation) implements Comparable<ActorHost> {
  /**
   * The reserved incarnation that marks released actors: an actor that its host has released is placed at this
   * incarnation of the node. This release never assigns it to a process, but an early build assigned it to the first
   * process of a cluster.
   */
  public static final long RELEASED = 1;

  private static final Comparator<ActorHost> ORDER =
      Comparator.comparing(ActorHost::node).thenComparingLong(ActorHost::incarnation);

  /** Returns the placeholder host of the actors that this process has released and that have not been moved yet. */
  public ActorHost released() {
    return new ActorHost(node, RELEASED);
  }

  /** Returns whether this host has the reserved incarnation {@link #RELEASED}. */
  public boolean isReleased() {
    return incarnation == RELEASED;
  }

  @Override
  public int compareTo(ActorHost other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return node + " (incarnation " + incarnation + ")";
  }
}
