package dev.rollcall.runtime.detect;

import dev.rollcall.Electorate;
import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import dev.rollcall.Reachability;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides which peers a member reaches: peers that answered its latest probe, and did not say that they get no answers.
 * If a peer is not probed, the member reaches it while it is not silent; a candidate does not reach it. Only the
 * member's driver uses it, so it is not thread-safe otherwise.
 *
 * <p>TLA+: {@code Reaches}.
 */
public final class ProbedReachability implements Reachability {
  /** The maximum number of names in a text, because there may be ten thousand. */
  private static final int MOST_NAMES = 10;

  private final NodeId self;
  private final PeerProbes probes;
  private final Supplier<Set<NodeId>> silent;
  private final BooleanSupplier isCandidate;

  /**
   * @param silent returns the nodes that the process calls silent now; none if its own lease has expired
   * @param isCandidate whether the member is a candidate that probes all Active nodes
   */
  public ProbedReachability(NodeId self, PeerProbes probes, Supplier<Set<NodeId>> silent, BooleanSupplier isCandidate) {
    this.self = self;
    this.probes = probes;
    this.silent = silent;
    this.isCandidate = isCandidate;
  }

  /** Returns whether there are probes, which say more than heartbeats. */
  public boolean hasProbes() {
    return probes.asks();
  }

  /** Returns whether it is known which of these nodes answer. */
  public boolean knowsAll(Collection<NodeId> nodes) {
    return nodes.stream().allMatch(node -> node.equals(self) || probes.answered(node).isPresent());
  }

  @Override
  public boolean reaches(NodeId node) {
    return node.equals(self)
        || probes.answered(node).orElseGet(() -> !isCandidate.getAsBoolean() && !silent.get().contains(node));
  }

  /** Describes how many nodes of its council the member reaches, and names others. */
  public String describe(Electorate electorate) {
    Collection<NodeId> council = electorate.council(self);
    List<NodeId> away = council.stream().filter(node -> !reaches(node)).toList();
    String names = away.stream().limit(MOST_NAMES).map(NodeId::value).collect(Collectors.joining(" "));
    return "reaches " + (council.size() - away.size()) + " of " + council.size()
        + " living nodes, itself included, and "
        + "needs " + electorate.quorumSize(self) + "; no answer from " + names
        + (away.size() <= MOST_NAMES ? "" : " and " + (away.size() - MOST_NAMES) + " more");
  }
}
