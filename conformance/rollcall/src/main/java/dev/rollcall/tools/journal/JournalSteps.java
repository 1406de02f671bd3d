package dev.rollcall.tools.journal;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.validate.TraceValidator;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Translates journal events into steps of {@code TraceElections}. Each incarnation is mapped to one of the two
 * processes that the specification has for each node. Not thread-safe.
 */
final class JournalSteps {
  private final StoreVariables store;
  /** The latest incarnation of each process, by node. The specification has two processes per node. */
  private final Map<NodeId, long[]> incarnations = new HashMap<>();
  private long events;

  /** @throws IllegalArgumentException if the initial snapshot is inconsistent */
  JournalSteps(Collection<NodeId> nodes, JournalSnapshot start) {
    this.store = new StoreVariables(nodes, start);
    store.withWrongHeartbeat().ifPresent(node -> {
      throw new IllegalArgumentException("in the snapshot, the heartbeat of " + node + " does not match its record");
    });
    nodes.forEach(node -> incarnations.put(node, new long[] {store.incarnation(node), 0}));
  }

  /** Adds nodes that no earlier event has mentioned. */
  void add(Collection<NodeId> nodes) {
    store.add(nodes);
    nodes.forEach(node -> incarnations.putIfAbsent(node, new long[] {0, 0}));
  }

  /**
   * Returns the stored membership variables and the epoch floor. The floor is a lower bound for new epochs, so the
   * epochs of deleted actors are never reused.
   */
  Map<String, Value> variables() {
    Map<String, Value> variables = membership();
    variables.put("floor", store.actors().epochFloor());
    return variables;
  }

  private Map<String, Value> membership() {
    Map<String, Value> variables = new TreeMap<>(store.variables());
    variables.put("owner", store.byNode(node -> store.incarnation(node) == 0
        ? StoreVariables.NONE : process(node, processOf(node, store.incarnation(node)))));
    return variables;
  }

  /**
   * Translates the next journal event into steps of the specification. A membership event becomes one step. Any other
   * event becomes two steps per affected actor or election: a {@code Given} step loads its state, and a second step
   * performs the action.
   *
   * @throws EventNumbers.ContradictionException if the event is inconsistent with the preceding events
   */
  List<TraceState> next(JournalEvent event) {
    events++;
    int process = processOf(event.node(), event.incarnationBefore());
    new EventNumbers(event, store).check();
    if (ActorVariables.isActorAction(event.action())) {
      return aboutActors(event, process(event.node(), process));
    }
    if (event.incarnation() > event.incarnationBefore()) {
      incarnations.get(event.node())[process] = event.incarnation();
    }
    store.apply(event);
    store.withWrongHeartbeat().ifPresent(node -> {
      throw new EventNumbers.ContradictionException("the heartbeat of " + node + " does not match its record",
          StoreVariables.class);
    });
    Map<String, Value> params = new TreeMap<>();
    params.put(event.target().isPresent() ? "d" : "p", process(event.node(), process));
    event.target().ifPresent(target -> params.put("t", Value.of(target.value())));
    Map<String, Value> variables = membership();
    variables.put("running", Value.funOf(Map.of(process(event.node(), process), Value.of(event.incarnation() != 0))));
    return List.of(new TraceState((int) events, event.action(), params, variables));
  }

  private List<TraceState> aboutActors(JournalEvent event, Value process) {
    List<TraceState> steps = new ArrayList<>();
    ActorVariables actors = store.actorsOrElections(event);
    Value epochFloor = actors.epochFloor();
    for (Change change : event.changes().stream().map(ActorVariables::ofActor).toList()) {
      ActorId actor = ActorVariables.actor(change).orElseThrow();
      Map<String, Value> given = new HashMap<>(actors.variables(actor, store::isActive));
      given.put("hosted", hosted(actors, actor));
      if (steps.isEmpty()) {
        // The store has separate epoch floors (lower bounds for new epochs) for actors and for elections. The
        // specification has only one, so load the one that applies.
        given.put("floor", epochFloor);
      }
      steps.add(new TraceState((int) events, TraceValidator.GIVEN, Map.of(), given));
      actors.apply(change);
      Map<String, Value> variables = new HashMap<>(actors.variables(actor, store::isActive));
      if (steps.size() == 2 * event.changes().size() - 1) {
        variables.put("floor", actors.epochFloor());
      }
      steps.add(new TraceState((int) events, event.action(), params(event.action(), process, change), variables));
    }
    return steps;
  }

  /**
   * Returns the actor or election, if any, for one step of the event. {@code after} selects the step, counting from the
   * end: 0 is the last step.
   */
  static Optional<ActorId> actor(JournalEvent event, int after) {
    List<Change> changes = event.changes();
    return changes.isEmpty() ? Optional.empty() : ActorVariables.actor(changes.get(changes.size() - 1 - after / 2));
  }

  private static Map<String, Value> params(String action, Value process, Change change) {
    Value actor = Value.of(ActorVariables.ACTOR);
    return switch (action) {
      case "PlaceActor" -> Map.of("p", process, "a", actor, "t", target(change));
      case "HandOverActors", "MigrateActors" ->
          Map.of("p", process, "moves", ActorVariables.ofActor(target(change)));
      case "ForgetActors" -> Map.of("p", process, "gone", Value.setOf(actor));
      default -> Map.of("p", process, "a", actor);
    };
  }

  private static Value target(Change change) {
    return change instanceof Change.OfPlacement of && of.placement().host().isPresent()
        ? Value.of(of.placement().host().get().node().value()) : StoreVariables.NONE;
  }

  /**
   * Computes TLA+ {@code hosted}. Assumes that a process runs each actor that it activated, until the process leaves
   * the cluster or loses its membership record.
   */
  private Value hosted(ActorVariables actors, ActorId actor) {
    Optional<Value> runner = actors.runner(actor).filter(store::isActive)
        .map(host -> process(host.node(), processOf(host.node(), host.incarnation())));
    Map<Value, Value> hosted = new HashMap<>();
    for (NodeId node : incarnations.keySet()) {
      for (int process = 0; process < 2; process++) {
        Value each = process(node, process);
        hosted.put(each, ActorVariables.ofActor(
            Value.of(runner.equals(Optional.of(each)) ? actors.placement(actor).epoch() : 0)));
      }
    }
    return Value.funOf(hosted);
  }

  private static Value process(NodeId node, int process) {
    return Value.seqOf(Value.of(node.value()), Value.of(process + 1L));
  }

  /**
   * Maps an incarnation to one of the specification's two processes (0 or 1) for its node. An unknown incarnation maps
   * to the process that does not own the node's membership record.
   */
  private int processOf(NodeId node, long incarnation) {
    long[] known = incarnations.get(node);
    for (int process = 0; process < 2; process++) {
      if (incarnation != 0 && known[process] == incarnation) {
        return process;
      }
    }
    return store.incarnation(node) != 0 && known[0] == store.incarnation(node) ? 1 : 0;
  }
}
