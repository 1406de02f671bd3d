package dev.rollcall.tools.migration;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.tools.harness.TraceConstants;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The CONSTANTS that ActorMigration adds to ClusterMembership, as read from a trace. Immutable.
 *
 * @param actors all actors, sorted
 * @param batchSize the maximum number of actors that one transaction moves
 * @param releasable the actors that a process may release
 * @param forgettable the actors whose placement records may be deleted
 * @param maxEpoch the highest epoch within the model's state constraint
 */
record ActorConstants(
    List<ActorId> actors, int batchSize, Set<ActorId> releasable, Set<ActorId> forgettable, long maxEpoch) {

  /** Reads the set of actors from a trace's first state, and the other constants from the trace's header. */
  static ActorConstants of(TraceHeader header, TraceState first) {
    TraceConstants constants = TraceConstants.of(header, Map.of());
    return new ActorConstants(TraceConstants.arguments(first, "host").stream().map(ActorId::of).toList(),
        constants.positive("BatchSize"), actors(constants, "Releasable"), actors(constants, "Forgettable"),
        constants.bound("MaxEpoch"));
  }

  private static Set<ActorId> actors(TraceConstants constants, String name) {
    return constants.names(name).stream().map(ActorId::of).collect(Collectors.toUnmodifiableSet());
  }

  /** Returns every way to assign between 1 and {@code batchSize} actors to nodes: TLA+ {@code Batches}. */
  Map<Value, Map<ActorId, NodeId>> batches(List<NodeId> nodes) {
    Map<Value, Map<ActorId, NodeId>> byValue = new TreeMap<>();
    functions(actors, nodes).forEach(moves -> byValue.put(value(moves), moves));
    return byValue;
  }

  /**
   * Returns every set of between 1 and {@code batchSize} actors whose placement records may be deleted: TLA+
   * {@code Some(Forgettable)}.
   */
  Map<Value, Set<ActorId>> forgettableBatches() {
    Map<Value, Set<ActorId>> byValue = new TreeMap<>();
    functions(forgettable, List.of(true)).forEach(some -> byValue
        .put(Value.setOf(some.keySet().stream().map(actor -> Value.of(actor.value())).toList()), some.keySet()));
    return byValue;
  }

  /** Returns all ways to choose 1 to {@code batchSize} actors and assign each a value from the list. */
  private <T> List<Map<ActorId, T>> functions(Collection<ActorId> from, List<T> to) {
    List<Map<ActorId, T>> functions = new ArrayList<>(List.of(Map.of()));
    for (ActorId actor : from) {
      for (Map<ActorId, T> without : List.copyOf(functions)) {
        for (T result : without.size() < batchSize ? to : List.<T>of()) {
          Map<ActorId, T> with = new TreeMap<>(without);
          with.put(actor, result);
          functions.add(with);
        }
      }
    }
    return functions.subList(1, functions.size());
  }

  private static Value value(Map<ActorId, NodeId> moves) {
    Map<Value, Value> entries = new TreeMap<>();
    moves.forEach((actor, node) -> entries.put(Value.of(actor.value()), Value.of(node.value())));
    return Value.funOf(entries);
  }
}
