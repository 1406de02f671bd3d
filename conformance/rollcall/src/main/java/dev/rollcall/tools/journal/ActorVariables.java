package dev.rollcall.tools.journal;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.migration.ActorAction;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.PlacementRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks the stored variables of {@code ActorMigration} or {@code Elections} during journal validation. Returns their
 * values for one actor or election at a time. Not thread-safe.
 */
final class ActorVariables {
  /** The name of the specification's only actor. It represents the actor or election of the current journal event. */
  static final String ACTOR = "actor";

  static final Set<String> OF_ACTORS = names(ActorActions.STANDARD);

  static final Set<String> OF_ELECTIONS = names(ActorActions.OF_ELECTIONS);

  /** The latest placement of each actor, and whether its activation is still pending. */
  private final Map<ActorId, Change.OfPlacement> placements = new HashMap<>();
  private long epochFloor;

  private static Set<String> names(ActorActions actions) {
    return actions.all().stream().map(ActorAction::name).collect(Collectors.toUnmodifiableSet());
  }

  static boolean isActorAction(String action) {
    return OF_ACTORS.contains(action) || OF_ELECTIONS.contains(action);
  }

  /** Unwraps an election's change to the underlying actor change. Other changes are returned as they are. */
  static Change ofActor(Change change) {
    return change instanceof Change.OfElection of ? of.change() : change;
  }

  /** Returns the actor or election that a change is about; empty if it is about neither. */
  static Optional<ActorId> actor(Change any) {
    Change change = ofActor(any);
    return change instanceof Change.OfPlacement of ? Optional.of(of.actor())
        : change instanceof Change.OfForgotten forgotten ? Optional.of(forgotten.actor()) : Optional.empty();
  }

  void apply(Change change) {
    if (change instanceof Change.OfPlacement of) {
      placements.put(of.actor(), of);
    } else if (change instanceof Change.OfForgotten of) {
      placements.remove(of.actor());
      epochFloor = of.epochFloor();
    }
  }

  Value epochFloor() {
    return Value.of(epochFloor);
  }

  PlacementRecord placement(ActorId actor) {
    return placements.containsKey(actor) ? placements.get(actor).placement() : PlacementRecord.NONE;
  }

  boolean isArriving(ActorId actor) {
    return placements.containsKey(actor) && placements.get(actor).arriving();
  }

  /** Returns the host that has activated the actor, according to the store. */
  Optional<ActorHost> runner(ActorId actor) {
    return placement(actor).host().filter(host -> !isArriving(actor));
  }

  /** @param isActive tests whether the host's node is Active and its incarnation still matches the placement */
  Map<String, Value> variables(ActorId actor, Predicate<ActorHost> isActive) {
    PlacementRecord placement = placement(actor);
    boolean isDue = placement.host().filter(isActive.negate()).isPresent();
    return Map.of(
        "host", ofActor(placement.host().map(host -> Value.of(host.node().value())).orElse(StoreVariables.NONE)),
        "epoch", ofActor(Value.of(placement.epoch())),
        "due", isDue ? Value.setOf(Value.of(ACTOR)) : Value.setOf());
  }

  /** Returns the TLA+ function that maps the specification's only actor to the given value. */
  static Value ofActor(Value value) {
    return Value.recOf(Map.of(ACTOR, value));
  }
}
