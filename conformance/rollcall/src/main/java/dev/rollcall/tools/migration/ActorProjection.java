package dev.rollcall.tools.migration;

import dev.rollcall.ActorId;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import dev.rollcall.tools.harness.RecentCache;
import dev.rollcall.tools.harness.SimulatedCluster;
import dev.rollcall.tools.membership.HiddenState;
import dev.rollcall.tools.membership.MembershipFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Projects the implementation's state onto the variables of ActorMigration, including the membership variables. It has
 * no protocol logic, and interns its values. Not thread-safe.
 */
final class ActorProjection {
  /** The variables that ActorMigration adds to ClusterMembership. */
  private static final Set<String> OWN = Set.of("host", "epoch", "floor", "due", "hosted");

  /** The actor variables that are kept in the store. */
  static final Set<String> STORED = Set.of("host", "epoch", "floor", "due");
  /** The variable names in alphabetical order, which is TLC's order. */
  private static final VariableMap.Names NAMES = new VariableMap.Names(List.copyOf(all()));

  static final Set<String> VARIABLES = Set.copyOf(NAMES.list());

  /** TLA+ {@code None}: the absence of a node. */
  static final Value NONE = Value.of("None");

  private final SimulatedCluster cluster;
  private final List<ActorId> actors;
  private final SimulatedHosts hosts;
  private final Map<List<?>, Value> known = new HashMap<>();
  private final RecentCache<StoredActors, PlacementVariables> ofStore = new RecentCache<>(this::ofStore);
  private final List<String> hiddenLabels;

  private record PlacementVariables(Value host, Value epoch, Value floor, Value due) {}

  ActorProjection(SimulatedCluster cluster, ActorConstants constants, SimulatedHosts hosts) {
    this.cluster = cluster;
    this.actors = constants.actors();
    this.hosts = hosts;
    this.hiddenLabels = actors.stream().map(actor -> actor + " waits to be activated").toList();
  }

  private static Set<String> all() {
    Set<String> all = new TreeSet<>(new MembershipFactory().variables());
    all.addAll(OWN);
    return all;
  }

  /** Returns the given membership variables together with the current actor variables. */
  VariableMap now(VariableMap membership, StoredActors stored) {
    PlacementVariables placed = ofStore.of(stored);
    Value[] values = new Value[NAMES.list().size()];
    for (int i = 0; i < values.length; i++) {
      String name = NAMES.list().get(i);
      values[i] = switch (name) {
        case "host" -> placed.host;
        case "epoch" -> placed.epoch;
        case "floor" -> placed.floor;
        case "due" -> placed.due;
        case "hosted" -> hosted();
        default -> membership.get(name);
      };
    }
    return new VariableMap(NAMES, values);
  }

  private PlacementVariables ofStore(StoredActors stored) {
    return new PlacementVariables(
        byActor(actor -> stored.placement(actor).host().map(host -> host.node().value()).map(Value::of).orElse(NONE)),
        byActor(actor -> Value.of(stored.placement(actor).epoch())),
        Value.of(stored.epochFloor()),
        interned(List.copyOf(stored.due()),
            due -> Value.setOf(due.stream().map(actor -> Value.of(actor.value())).toList())));
  }

  private Value hosted() {
    return interned(hosts.snapshot(), claims -> function(cluster.processNames(),
        process -> byActor(actor -> Value.of(hosts.epoch(process, actor)))));
  }

  private Value byActor(Function<ActorId, Value> result) {
    return interned(actors.stream().map(result).toList(),
        results -> function(actors.stream().map(ActorId::value).toList(), results::get));
  }

  /** Builds a TLA+ function over the names; {@code result} supplies the value for each index. */
  private static Value function(List<String> names, IntFunction<Value> result) {
    Map<Value, Value> entries = new TreeMap<>();
    for (int i = 0; i < names.size(); i++) {
      entries.put(Value.of(names.get(i)), result.apply(i));
    }
    return Value.funOf(entries);
  }

  private <T> Value interned(List<T> shown, Function<List<T>, Value> make) {
    Value value = known.get(shown);
    if (value == null) {
      value = make.apply(shown);
      known.put(shown, value);
    }
    return value;
  }

  /**
   * Returns the state that can affect a later step but is in no variable: whether each actor awaits activation at its
   * new host.
   *
   * <p>The following are omitted because they cannot affect a later step:
   * <ul>
   * <li>The incarnation of a due actor's host will never be Active again, and is only compared with Active ones.
   * <li>A leader that has stopped because its lease expired is allowed the same steps by the store.
   * <li>The time at which an actor was vacated only schedules its deletion, which the model allows at any time.
   * <li>Arrivals at a dead process are read by no other process, and a move clears them.
   * <li>The counter of a host without actors reads as zero whether or not it is stored.
   * <li>A node's arrival counter only triggers watches; its value is never read.
   * </ul>
   */
  HiddenState hidden(StoredActors stored) {
    return new HiddenState(
        hiddenLabels, actors.stream().mapToLong(actor -> isAwaited(actor, stored) ? 1 : 0).toArray(), List.of());
  }

  private boolean isAwaited(ActorId actor, StoredActors stored) {
    return stored.arriving().contains(actor) && stored.placement(actor).host()
        .filter(host -> cluster.ownerOf(host.node(), cluster.registry().record(host.node())) >= 0
            && cluster.registry().isActive(host))
        .isPresent();
  }
}
