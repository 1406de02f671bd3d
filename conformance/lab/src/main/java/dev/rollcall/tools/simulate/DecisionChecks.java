package dev.rollcall.tools.simulate;

import dev.rollcall.Electorate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Registry;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Checks two rules: a node needs a reachable quorum to make membership decisions, and it needs enough votes to mark a
 * node as failed. Ignores partitions that are too recent to have been detected. The checks use snapshots of the store
 * from just before and after each decision commits. Not thread-safe.
 */
final class DecisionChecks {
  private static final Set<String> DECISIONS = Set.of("ElectPrimary", "MarkNodeFailed", "NodeJoinComplete");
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
    fleet.afterEachStep(this::check);
  }

  /** Returns the first violation of each property. */
  Collection<Violation> violations() {
    return violations.values();
  }

  private void check(FleetMember member, String action) {
    FaultyStore.Change change = member.store().committed();
    if (!DECISIONS.contains(action) || change == null || member.storeFaults().any()) {
      return;
    }
    Registry before = new Registry(change.before(), fleet.keys());
    Registry after = new Registry(change.after(), fleet.keys());
    if (before.viewNumber() == after.viewNumber() && before.primary().term() == after.primary().term()) {
      return;
    }
    Electorate electorate = before.electorate(votes);
    if (probes && !electorate.isQuorum(member.node(), other -> reaches(member, other))) {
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

  /** A peer counts as reachable until a probe to it has failed, so all peers of a new process count as reachable. */
  private boolean reaches(FleetMember member, NodeId other) {
    return !fleet.isCutFor(member.node(), other, DETECTION_TIME) || !fleet.isUnanswered(member, other);
  }

  private void violated(String property, String why) {
    violations.putIfAbsent(property, new Violation(fleet.time().now(), property, why));
  }
}
