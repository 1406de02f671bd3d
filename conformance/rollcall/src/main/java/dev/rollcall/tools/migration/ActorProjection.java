package dev.rollcall.tools.migration;

import dev.rollcall.ActorId;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import dev.rollcall.tools.membership.HiddenState;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.Recent;
import dev.rollcall.tools.membership.SimulatedCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Shows the production objects as the variables of ActorMigration, those of the membership included. It only
 * translates. Values are remembered by what they show. Not thread-safe.
 */
final class ActorProjection {
  /** Those that ClusterMembership does not have. */
  private static final Set<String> OWN = Set.of("host", "epoch", "floor", "due", "hosted");

  /** Those of them that are in the store. */
  static final Set<String> STORED = Set.of("host", "epoch", "floor", "due");
  /** As TLC has them: in the order of their names. */
  private static final VariableMap.Names NAMES = new VariableMap.Names(List.copyOf(all()));

  static final Set<String> VARIABLES = Set.copyOf(NAMES.list());

  /** The name of no node. */
  static final Value NONE = Value.of("None");

  private final SimulatedCluster cluster;
  private final List<ActorId> actors;
  private final SimulatedHosts hosts;
  private final Map<List<?>, Value> known = new HashMap<>();
  private final Recent<StoredActors, OfStore> ofStore = new Recent<>(this::ofStore);
  private final List<String> hiddenLabels;

  /** What the store shows of actors. */
  private record OfStore(Value host, Value epoch, Value floor, Value due) {}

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

  /**
   * Returns the variables as they are now.
   *
   * @param membership those of the membership
   * @param stored what the store holds of actors
   */
  VariableMap now(VariableMap membership, StoredActors stored) {
    OfStore placed = ofStore.of(stored);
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

  private OfStore ofStore(StoredActors stored) {
    return new OfStore(
        byActor(actor -> stored.placement(actor).host().map(host -> host.node().value()).map(Value::of).orElse(NONE)),
        byActor(actor -> Value.of(stored.placement(actor).epoch())),
        Value.of(stored.epochFloor()),
        remembered(List.copyOf(stored.due()),
            due -> Value.setOf(due.stream().map(actor -> Value.of(actor.value())).toList())));
  }

  private Value hosted() {
    return remembered(hosts.snapshot(), claims -> function(cluster.processNames(),
        process -> byActor(actor -> Value.of(hosts.epoch(process, actor)))));
  }

  private Value byActor(Function<ActorId, Value> result) {
    return remembered(actors.stream().map(result).toList(),
        results -> function(actors.stream().map(ActorId::value).toList(), results::get));
  }

  /** @param result returns the value for the name at a place */
  private static Value function(List<String> names, IntFunction<Value> result) {
    Map<Value, Value> entries = new TreeMap<>();
    for (int i = 0; i < names.size(); i++) {
      entries.put(Value.of(names.get(i)), result.apply(i));
    }
    return Value.funOf(entries);
  }

  private <T> Value remembered(List<T> shown, Function<List<T>, Value> make) {
    Value value = known.get(shown);
    if (value == null) {
      value = make.apply(shown);
      known.put(shown, value);
    }
    return value;
  }

  /**
   * Returns what a later step may depend on and the variables do not show: whether an actor waits to be activated where
   * it was moved.
   *
   * <p>Left out, as no later step can tell:
   * <ul>
   * <li>which incarnation a due actor is placed at: it is not an Active one and never will be, and actions compare it
   * with Active ones only
   * <li>whether a leader has stopped because its lease expired: the store allows it the same steps
   * <li>when an actor was vacated: it says when to forget it, and an actor may be forgotten at any time
   * <li>arrivals at a process that is gone: only that process reads them, and a move clears them
   * <li>counters of processes that host nothing: a missing one and zero read alike
   * <li>how many actors ever arrived at a node: it is watched for changes, and never read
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
