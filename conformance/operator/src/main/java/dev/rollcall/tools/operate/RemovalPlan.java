package dev.rollcall.tools.operate;

import dev.rollcall.Electorate;
import dev.rollcall.NodeId;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.NodeStatus;
import dev.rollcall.text.ControlCharacters;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The effect of a node's removal on the quorum. Immutable.
 *
 * @param node the node to remove
 * @param status the cluster before the removal
 * @param beating the other Active nodes that were seen to send a heartbeat
 */
public record RemovalPlan(NodeStatus node, ClusterStatus status, SortedSet<NodeId> beating) {

  public static RemovalPlan of(NodeStatus node, ObservedCluster observed) {
    SortedSet<NodeId> beating = new TreeSet<>(observed.status().electorate().active());
    beating.removeIf(other -> other.equals(node.node()) || !observed.ages().hasBeaten(other));
    return new RemovalPlan(node, observed.status(), beating);
  }

  /** Returns the nodes and failure votes that will determine the quorum once the node has been removed. */
  public Electorate after() {
    return status.electorate().without(node.node());
  }

  private boolean countsTowardsQuorum() {
    return status.electorate().living().contains(node.node());
  }

  /** Returns the remaining quorum participants that sent no heartbeat. They are either dead or partitioned. */
  public SortedSet<NodeId> silent() {
    SortedSet<NodeId> rest = new TreeSet<>(after().living());
    rest.removeAll(beating);
    return rest;
  }

  /**
   * Returns whether the operator must confirm the removal. Confirmation is needed if the quorum size shrinks, or if
   * other quorum participants also sent no heartbeat. In both cases, the removal makes it easier to outvote nodes that
   * are alive but partitioned.
   */
  public boolean needsConfirmation() {
    return countsTowardsQuorum()
        && (after().quorumSize() < status.electorate().quorumSize() || !silent().isEmpty());
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("Removing " + node.node() + ", " + node.state().specName() + " in incarnation " + node.incarnation()
        + ", address " + ControlCharacters.escape(node.address()));
    if (!countsTowardsQuorum()) {
      lines.add("  it does not count towards the quorum, which stays " + quorum(status.electorate()));
    } else {
      lines.add("  living             " + status.electorate().living().size() + " now, " + after().living().size()
          + " afterwards");
      lines.add("  quorum             " + status.electorate().quorumSize() + " now, " + after().quorumSize()
          + " afterwards");
      lines.add("  others alive       " + beating.size() + (after().living().isEmpty() ? ""
          : beating.size() < after().quorumSize() ? ", which is NO QUORUM afterwards either"
              : ", which is a quorum afterwards"));
    }
    if (!silent().isEmpty()) {
      lines.add("  no heartbeat from  " + silent().stream()
          .map(NodeId::value).collect(Collectors.joining(", ")));
    }
    status.primary().filter(primary -> primary.node().equals(node.node())).ifPresent(primary -> lines
        .add("  it is primary of term " + primary.term() + "; there will be no primary until the next election"));
    return lines;
  }

  private static String quorum(Electorate electorate) {
    return electorate.living().isEmpty() ? "unchanged: there are no living nodes"
        : electorate.quorumSize() + " of " + electorate.living().size();
  }
}
