package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.PlacementStrategy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Calls a placement strategy so that an exception affects only the actors that cause it. If a call throws, the strategy
 * is called for each half of the actors, down to single ones. Not thread-safe; used for one plan.
 */
final class IsolatedStrategy {
  private final PlacementStrategy strategy;
  private final Consumer<Throwable> onThrow;
  private final BooleanSupplier maySplit;
  private final Map<ActorId, Throwable> failures = new HashMap<>();

  IsolatedStrategy(PlacementStrategy strategy, Consumer<Throwable> onThrow, BooleanSupplier maySplit) {
    this.strategy = strategy;
    this.onThrow = onThrow;
    this.maySplit = maySplit;
  }

  /** Returns a new map of the strategy's choices, without the actors for which it throws. */
  Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, List<NodeLoad> loads) {
    Map<ActorId, NodeId> chosen = new HashMap<>();
    try {
      return ask(candidates, loads);
    } catch (Throwable e) {
      if (loads.isEmpty()) {
        // A strategy may start a host when it is offered none. If it throws instead, it had nothing to choose anyway.
        return chosen;
      }
      onThrow.accept(e);
      if (candidates.size() == 1 || !maySplit.getAsBoolean()) {
        candidates.forEach(candidate -> failures.put(candidate.actor(), e));
        return chosen;
      }
    }
    for (List<MigrationCandidate> half : StepGroup.halves(candidates)) {
      chosen.putAll(choose(half, loadsAfter(loads, chosen.values())));
    }
    return chosen;
  }

  /** Copies the result, because the returned map may itself be implemented by application code. */
  private Map<ActorId, NodeId> ask(List<MigrationCandidate> candidates, List<NodeLoad> loads) {
    Map<ActorId, NodeId> answer =
        Objects.requireNonNull(strategy.chooseAmong(candidates, loads), "the placement strategy returned null");
    Map<ActorId, NodeId> chosen = new HashMap<>();
    for (MigrationCandidate candidate : candidates) {
      NodeId node = answer.get(candidate.actor());
      if (node != null) {
        chosen.put(candidate.actor(), node);
      }
    }
    return chosen;
  }

  /** Asks for the nodes' limits. If that throws for a node, its actors fail, and are removed from {@code chosen}. */
  Limits limits(List<NodeLoad> nodes, Map<ActorId, NodeId> chosen) {
    Map<NodeId, Long> maxActors = new HashMap<>();
    for (NodeLoad load : nodes) {
      try {
        strategy.limit(load).ifPresent(limit -> maxActors.put(load.node(), Math.max(0, limit)));
      } catch (Throwable e) {
        onThrow.accept(e);
        chosen.entrySet().stream().filter(move -> move.getValue().equals(load.node()))
            .forEach(move -> failures.put(move.getKey(), e));
        chosen.values().removeIf(load.node()::equals);
      }
    }
    return new Limits(maxActors);
  }

  /** Returns what the strategy has thrown for each actor. */
  Map<ActorId, Throwable> failures() {
    return Map.copyOf(failures);
  }

  /** Returns the loads with one more actor for each occurrence of a node in {@code targets}. */
  static List<NodeLoad> loadsAfter(List<NodeLoad> loads, Collection<NodeId> targets) {
    Map<NodeId, Long> added = new HashMap<>();
    targets.forEach(node -> added.merge(node, 1L, Long::sum));
    return loads.stream().map(load -> new NodeLoad(
        load.node(), load.actors() + added.getOrDefault(load.node(), 0L), load.tags(), load.onTrial())).toList();
  }
}
