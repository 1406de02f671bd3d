package dev.rollcall.protocol;

import dev.rollcall.Electorate;
import dev.rollcall.NodeId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The nodes of which one node must reach a majority: the {@linkplain Electorate#living living} nodes and itself. A node
 * always reaches itself. Immutable.
 *
 * <p>TLA+: {@code Council}, {@code HasQuorum}, {@code MayStay}.
 */
public final class Council {
  private final NodeId self;
  private final SortedSet<NodeId> nodes;

  public Council(Electorate electorate, NodeId self) {
    SortedSet<NodeId> living = electorate.living();
    this.self = self;
    this.nodes = living.contains(self) ? living : with(living, self);
  }

  private static SortedSet<NodeId> with(SortedSet<NodeId> living, NodeId self) {
    SortedSet<NodeId> all = new TreeSet<>(living);
    all.add(self);
    return Collections.unmodifiableSortedSet(all);
  }

  public SortedSet<NodeId> nodes() {
    return nodes;
  }

  /** Returns the number of nodes, including itself, that the node must reach for a quorum. */
  public int quorumSize() {
    return nodes.size() / 2 + 1;
  }

  /** Returns whether the node reaches more than half of its council. */
  public boolean hasQuorum(Reachability reachability) {
    return reached(reachability) >= quorumSize();
  }

  /**
   * Returns whether the node may remain primary, that is, reaches at least half of its council. After an even split,
   * neither half can elect a primary, and the half that has the primary keeps it while its lease is valid.
   */
  public boolean mayStay(Reachability reachability) {
    return 2L * reached(reachability) >= nodes.size();
  }

  private long reached(Reachability reachability) {
    return nodes.stream().filter(node -> node.equals(self) || reachability.reaches(node)).count();
  }
}
