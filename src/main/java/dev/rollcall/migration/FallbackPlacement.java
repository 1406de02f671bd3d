package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Overrides the placement strategy if an actor is unlikely to start on the chosen node. After repeated start failures,
 * a node gets only one trial actor, which must not have failed before. An actor also avoids nodes where it has just
 * failed, if the strategy accepts another node. In both cases, the strategy is called again without the unsuitable
 * nodes. Stateless.
 */
final class FallbackPlacement {
  private FallbackPlacement() {}

  static Map<ActorId, NodeId> choose(
      IsolatedStrategy strategy, List<MigrationCandidate> candidates, List<NodeLoad> loads) {
    Map<ActorId, NodeId> chosen = strategy.choose(candidates, loads);
    Set<NodeId> onTrial = loads.stream().filter(NodeLoad::onTrial).map(NodeLoad::node).collect(Collectors.toSet());
    if (onTrial.size() == loads.size()) {
      return chosen;
    }
    Set<NodeId> tried = new HashSet<>();
    Map<Set<NodeId>, List<MigrationCandidate>> byFailedAt = new LinkedHashMap<>();
    for (MigrationCandidate candidate : candidates) {
      NodeId node = chosen.get(candidate.actor());
      boolean isRefused = onTrial.contains(node) && (!candidate.failedAt().isEmpty() || !tried.add(node));
      if (isRefused) {
        chosen.remove(candidate.actor());
      }
      if (isRefused || (node != null && candidate.failedAt().contains(node))) {
        byFailedAt.computeIfAbsent(candidate.failedAt(), _ -> new ArrayList<>()).add(candidate);
      }
    }
    byFailedAt.forEach((failedAt, again) -> {
      List<NodeLoad> healthy = loads.stream().filter(load -> !load.onTrial()).toList();
      List<NodeLoad> others = healthy.stream().filter(load -> !failedAt.contains(load.node())).toList();
      chooseAgain(strategy, again, others, chosen);
      // If the other nodes are full, fall back to nodes on which the actor has failed.
      if (others.size() < healthy.size()) {
        chooseAgain(strategy, again.stream().filter(c -> !chosen.containsKey(c.actor())).toList(), healthy, chosen);
      }
    });
    return chosen;
  }

  private static void chooseAgain(
      IsolatedStrategy strategy, List<MigrationCandidate> again, List<NodeLoad> loads, Map<ActorId, NodeId> chosen) {
    if (again.isEmpty() || loads.isEmpty()) {
      return;
    }
    Set<NodeId> nodes = loads.stream().map(NodeLoad::node).collect(Collectors.toSet());
    Map<ActorId, NodeId> answer = strategy.choose(again, IsolatedStrategy.loadsAfter(loads, chosen.values()));
    for (MigrationCandidate candidate : again) {
      NodeId node = answer.get(candidate.actor());
      if (node != null && nodes.contains(node)) {
        chosen.put(candidate.actor(), node);
      }
    }
  }
}
