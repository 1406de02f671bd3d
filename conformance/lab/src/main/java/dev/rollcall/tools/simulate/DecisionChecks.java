package dev.rollcall.tools.simulate;

import dev.rollcall.Electorate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Registry;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks two rules: a node needs a reachable quorum to make membership decisions, and it needs enough votes to mark a
 * node as failed. Ignores partitions that are too recent to have been detected. The checks use snapshots of the store
 * from just before and after each decision commits. Not thread-safe.
 */
final class DecisionChecks {
  /** The time after which a member must have detected a partition. */
  private static final Duration DETECTION_TIME = Duration.ofSeconds(10);

  private final Fleet fleet;
  private final boolean probes;
  private final int votes;
  private final Map<String, Violation> violations = new LinkedHashMap<>();

  DecisionChecks(Fleet fleet, boolean probes, int votes) {
    this.fleet = fleet;
    this.probes = probes;
    this.votes = votes;
    fleet.afterEachCommit(this::check);
  }

  /** Returns the first violation of each property. */
  Collection<Violation> violations() {
    return violations.values();
  }

  private void check(FleetMember member, FaultyStore.Change change) {
    if (member.storeFaults().any()) {
      return;
    }
    Registry before = new Registry(change.before(), fleet.keys());
    Registry after = new Registry(change.after(), fleet.keys());
    if (before.viewNumber() == after.viewNumber() && before.primary().term() == after.primary().term()) {
      return;
    }
    decision(member.node(), before, after).ifPresent(action -> check(member, action, before, after));
  }

  /** Names the decision that a commit of the node has made, judging by its effect alone. */
  private static Optional<String> decision(NodeId self, Registry before, Registry after) {
    if (before.view().members().stream()
        .anyMatch(node -> !node.equals(self) && after.state(node) == NodeState.FAILED)) {
      return Optional.of("MarkNodeFailed");
    } else if (before.state(self) == NodeState.JOINING && after.state(self) == NodeState.ACTIVE) {
      return Optional.of("NodeJoinComplete");
    }
    // The join that starts a cluster also begins a term, but needs no quorum.
    return before.state(self).isMember() && after.primary().term() > before.primary().term()
        ? Optional.of("ElectPrimary") : Optional.empty();
  }

  private void check(FleetMember member, String action, Registry before, Registry after) {
    Electorate electorate = before.electorate(votes);
    // Only a candidate for primary probes all nodes. Other members probe those that they monitor.
    boolean mustProbe = action.equals("ElectPrimary");
    if (probes && !electorate.isQuorum(member.node(), other -> reaches(member, other, mustProbe))) {
      violated("MinorityDecidesNothing", member.node() + " performed " + action + " although it reaches too few of "
          + electorate.council(member.node()));
    }
    for (NodeId node : electorate.active()) {
      if (action.equals("MarkNodeFailed") && after.state(node) == NodeState.FAILED && !electorate.isDoomed(node)) {
        violated("VotesFailNodes", member.node() + " failed " + node + " with too few votes: "
            + electorate.suspicions().get(node));
      }
    }
  }

  /** A peer counts as reachable while its partition is recent, or until a probe to it has failed. */
  private boolean reaches(FleetMember member, NodeId other, boolean mustProbe) {
    return !fleet.isCutFor(member.node(), other, DETECTION_TIME) || !fleet.isUnanswered(member, other, mustProbe);
  }

  private void violated(String property, String why) {
    violations.putIfAbsent(property, new Violation(fleet.time().now(), property, why));
  }
}
