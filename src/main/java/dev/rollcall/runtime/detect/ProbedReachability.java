package dev.rollcall.runtime.detect;

import dev.rollcall.Electorate;
import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.Council;
import dev.rollcall.protocol.Reachability;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides which peers are reachable. A probed peer is reachable if it answered the latest probe, unless it reports that
 * it cannot reach this node. An unprobed peer is normally reachable until its heartbeats stop. But while this member
 * probes all nodes, as a candidate for primary or for its join, unprobed peers count as unreachable. Not thread-safe.
 *
 * <p>TLA+: {@code Reaches}.
 */
public final class ProbedReachability implements Reachability {
  /** The maximum number of node names in a message, because there may be ten thousand. */
  private static final int MAX_NAMES = 10;

  private final NodeId self;
  private final PeerProbes probes;
  private final Supplier<Set<NodeId>> silent;
  private final BooleanSupplier isCandidate;
  private final BooleanSupplier isJoining;
  private final Optional<Boolean> joinAwaitsProbes;
  private boolean isProbeExpected = true;

  /**
   * @param silent supplies the nodes whose heartbeats have timed out; empty if this member's lease has expired
   * @param isCandidate whether the member is a candidate that probes all Active nodes
   * @param joinAwaitsProbes whether the member waits for probes while it is Joining; empty if that was not set
   */
  public ProbedReachability(NodeId self, PeerProbes probes, Supplier<Set<NodeId>> silent, BooleanSupplier isCandidate,
      BooleanSupplier isJoining, Optional<Boolean> joinAwaitsProbes) {
    this.self = self;
    this.probes = probes;
    this.silent = silent;
    this.isCandidate = isCandidate;
    this.isJoining = isJoining;
    this.joinAwaitsProbes = joinAwaitsProbes;
  }

  @Override
  public boolean hasProbes() {
    return probes.asks();
  }

  /** Returns whether only the peers that have answered count, so that the member must probe all Active nodes. */
  boolean needsAnswers() {
    return isCandidate.getAsBoolean() || (joinAwaitsProbes.orElse(true) && isJoining.getAsBoolean() && hasProbes());
  }

  /** Returns whether a join waits for proof that its own address works. Until then, it reaches no peer. */
  public boolean awaitsInboundProbe() {
    return isJoining.getAsBoolean() && lacksInboundProbe();
  }

  /** Returns whether the member waits for a peer's probe, and none has reached this incarnation. */
  public boolean lacksInboundProbe() {
    return joinAwaitsProbes.orElse(isProbeExpected) && hasProbes() && !probes.wasProbed();
  }

  /** Returns whether {@link #lacksInboundProbe} now depends on {@link #expectProbe}. */
  public boolean dependsOnExpectedProbe() {
    return joinAwaitsProbes.isEmpty() && hasProbes() && !probes.wasProbed();
  }

  /** Sets whether a peer's probe is expected to arrive if this node's address works. */
  public void expectProbe(boolean isExpected) {
    isProbeExpected = isExpected;
  }

  /** Returns whether there is a probe result for each of the given nodes. */
  public boolean knowsAll(Collection<NodeId> nodes) {
    return nodes.stream().allMatch(node -> node.equals(self) || probes.answered(node).isPresent());
  }

  @Override
  public boolean reaches(NodeId node) {
    return node.equals(self) || (!awaitsInboundProbe()
        && probes.answered(node).orElseGet(() -> !needsAnswers() && !silent.get().contains(node)));
  }

  /** Describes the quorum status: how many voting nodes are reachable, and which ones are not. */
  public String describe(Electorate electorate) {
    Council council = new Council(electorate, self);
    int size = council.nodes().size();
    List<NodeId> unreachable = council.nodes().stream().filter(node -> !reaches(node)).toList();
    return "reaches " + (size - unreachable.size()) + " of " + size
        + " living nodes, itself included, and needs " + council.quorumSize() + "; no answer from "
        + describeUnreachable(unreachable);
  }

  /** Names the peers, and says which of their addresses do not resolve. */
  String describeUnreachable(List<NodeId> peers) {
    List<NodeId> unresolved = peers.stream().filter(probes::isUnresolved).toList();
    return names(peers)
        + (unresolved.isEmpty() ? "" : " (the host name does not resolve for " + names(unresolved) + ")");
  }

  /** Lists the nodes for a message, or only the first ones if there are many. */
  public static String names(Collection<NodeId> nodes) {
    return nodes.stream().limit(MAX_NAMES).map(NodeId::value).collect(Collectors.joining(" "))
        + (nodes.size() <= MAX_NAMES ? "" : " and " + (nodes.size() - MAX_NAMES) + " more");
  }
}
