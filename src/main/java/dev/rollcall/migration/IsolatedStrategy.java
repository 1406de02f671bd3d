package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.PlacementStrategy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Calls a placement strategy so that an exception affects only the actors that cause it. If a call throws, the strategy
 * is called for a few single actors. Once it has answered, and so is available, it is called for each half of the other
 * actors, down to single ones. Not thread-safe; used for one plan.
 */
final class IsolatedStrategy {
  private final PlacementStrategy strategy;
  private final Consumer<Throwable> onThrow;
  private final BooleanSupplier maySplit;
  private final UnaryOperator<List<MigrationCandidate>> toAskAlone;
  private final Map<ActorId, Throwable> failures = new HashMap<>();
  private boolean hasAnswered;

  IsolatedStrategy(PlacementStrategy strategy, Consumer<Throwable> onThrow, BooleanSupplier maySplit,
      UnaryOperator<List<MigrationCandidate>> toAskAlone) {
    this.strategy = strategy;
    this.onThrow = onThrow;
    this.maySplit = maySplit;
    this.toAskAlone = toAskAlone;
  }

  /** Returns a new map of the strategy's choices, without the actors for which it throws. */
  Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, List<NodeLoad> loads) {
    try {
      return ask(candidates, loads);
    } catch (Throwable e) {
      if (loads.isEmpty()) {
        // A strategy may start a host when it is offered none. If it throws instead, it had nothing to choose anyway.
        return new HashMap<>();
      }
      onThrow.accept(e);
      if (candidates.size() == 1 || !maySplit.getAsBoolean()) {
        return fail(candidates, e);
      }
      return hasAnswered ? chooseInHalves(candidates, loads) : chooseIfAvailable(candidates, loads, e);
    }
  }

  private Map<ActorId, NodeId> chooseIfAvailable(
      List<MigrationCandidate> candidates, List<NodeLoad> loads, Throwable thrown) {
    List<MigrationCandidate> rest = new ArrayList<>(candidates);
    for (MigrationCandidate single : toAskAlone.apply(candidates)) {
      Map<ActorId, NodeId> chosen = choose(List.of(single), loads);
      if (!rest.remove(single)) {
        // This actor is from an earlier call, and needs no host.
        chosen.clear();
        failures.remove(single.actor());
      }
      if (rest.isEmpty()) {
        return chosen;
      } else if (hasAnswered) {
        chosen.putAll(choose(List.copyOf(rest), loadsAfter(loads, chosen.values())));
        return chosen;
      } else if (!maySplit.getAsBoolean()) {
        break;
      }
    }
    return fail(rest, thrown);
  }

  private Map<ActorId, NodeId> fail(List<MigrationCandidate> candidates, Throwable thrown) {
    candidates.forEach(candidate -> failures.put(candidate.actor(), thrown));
    return new HashMap<>();
  }

  private Map<ActorId, NodeId> chooseInHalves(List<MigrationCandidate> candidates, List<NodeLoad> loads) {
    Map<ActorId, NodeId> chosen = new HashMap<>();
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
    hasAnswered = true;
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
