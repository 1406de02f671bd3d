package dev.rollcall.runtime.placement;

import dev.rollcall.ActorId;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.PlacementStrategy;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Puts each actor on the fullest node that has room. */
public record Packing(int capacity) implements PlacementStrategy {
  @Override
  public Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, SortedMap<NodeId, Long> loads) {
    Map<NodeId, Long> after = new TreeMap<>(loads);
    Map<ActorId, NodeId> chosen = new HashMap<>();
    for (MigrationCandidate candidate : candidates) {
      after.values().removeIf(load -> load >= capacity);
      after.keySet().stream().max(Comparator.comparing(after::get)).ifPresent(node -> {
        chosen.put(candidate.actor(), node);
        after.merge(node, 1L, Long::sum);
      });
    }
    return chosen;
  }
}
