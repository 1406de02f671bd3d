package dev.rollcall.conformance.generated;

import static dev.rollcall.conformance.generated.Grammar.pick;

import dev.rollcall.conformance.generated.Model.Step;
import dev.rollcall.conformance.generated.Model.VariableType;
import dev.rollcall.conformance.generated.Model.Variable;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.validate.TraceValidator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Generates partial logs of a model, and decides which are valid. The logs omit some parameters, variables and function
 * entries. A log that omits the steps of an action shows whole states instead, because the validator's search for
 * unlogged steps could otherwise reject a valid log.
 */
final class Logs {
  private static final int LENGTH = 10;
  private static final int ATTEMPTS = 40;
  /** The validator's documented limit on the unlogged steps before an event. */
  private static final int MAX_UNLOGGED = 5;

  enum Fault {
    NONE, WRONG_EVENT, WRONG_STATE, MISSING_EVENT,
    /**
     * The log contains a disabled step after a partial state: a {@code Given} event that specifies only one entry of a
     * function variable.
     */
    DISABLED_AFTER_PARTIAL_GIVEN
  }

  /** How a behaviour arrives at a state. */
  enum Place {
    START, GIVEN, UNLOGGED,
    /** A logged step, by its target: a new state, its own source, the initial state, or another visited state. */
    NEW_STATE, SELF_LOOP, INITIAL_STATE, VISITED_STATE
  }

  /** @param event the index of the event that logs the move, or else follows it; 0 for the start */
  record Move(Place place, Map<String, Value> from, Map<String, Value> to, int event) {}

  /** A log, and the behaviour from which it was written. */
  record Walk(List<TraceState> log, List<Move> moves) {}

  private final Model model;
  private final Set<String> unlogged;
  private final SplittableRandom random;
  private final List<Map<String, Value>> states;
  private final List<Step> steps;
  private final Map<Map<String, Value>, List<Step>> enabled = new HashMap<>();

  /** @param unlogged the actions that the logs omit */
  Logs(Model model, Set<String> unlogged) {
    this.model = model;
    this.unlogged = unlogged;
    this.random = new SplittableRandom(model.seed());
    this.states = model.states();
    this.steps = model.steps(states);
  }

  /**
   * Returns a log that is invalid because of the given fault, or a valid log if the fault is NONE. The result is empty
   * if no such log is found.
   */
  Optional<List<TraceState>> with(Fault fault) {
    return walkWith(fault).map(Walk::log);
  }

  Optional<Walk> walkWith(Fault fault) {
    return Stream.generate(() -> walk(fault)).limit(ATTEMPTS)
        .filter(
            walk -> !walk.log.isEmpty() && firstRejected(walk.log, Property.NONE).isEmpty() == (fault == Fault.NONE))
        .findFirst();
  }

  private Walk walk(Fault fault) {
    List<TraceState> log = new ArrayList<>();
    Map<String, Value> state = model.initial();
    List<Move> moves = new ArrayList<>(List.of(new Move(Place.START, state, state, 0)));
    int faultAt = random.nextInt(LENGTH);
    for (int i = 0; i < LENGTH; i++) {
      Fault here = i == faultAt ? fault : Fault.NONE;
      boolean needsFunction = here == Fault.DISABLED_AFTER_PARTIAL_GIVEN;
      Variable input = pick(random, model.variables());
      if (unlogged.isEmpty() && (needsFunction ? input.type() == VariableType.FUNCTION : random.nextInt(4) == 0)) {
        Map<String, Value> given = Map.of(input.name(), part(input, pick(random, states)));
        log.add(new TraceState(log.size() + 1, TraceValidator.GIVEN, Map.of(), given));
        moves.add(new Move(Place.GIVEN, state, overlay(state, given), log.size()));
        state = moves.getLast().to;
      } else if (needsFunction) {
        return new Walk(List.of(), List.of());
      }
      if (enabled(state).isEmpty()) {
        break;
      }
      Step step = pick(random, enabled(state));
      Map<String, Value> next = model.next(state, step).orElseThrow();
      moves.add(new Move(place(step, next, moves), state, next, log.size() + 1));
      state = next;
      if (here != Fault.MISSING_EVENT && !unlogged.contains(step.action())) {
        log.add(event(log.size() + 1, here == Fault.WRONG_EVENT || needsFunction ? pick(random, steps) : step,
            here == Fault.WRONG_STATE ? pick(random, states) : state, !needsFunction));
      }
    }
    return new Walk(log, moves);
  }

  private List<Step> enabled(Map<String, Value> state) {
    return enabled.computeIfAbsent(state, model::enabled);
  }

  private Place place(Step step, Map<String, Value> to, List<Move> earlier) {
    if (unlogged.contains(step.action())) {
      return Place.UNLOGGED;
    } else if (to.equals(earlier.getLast().to)) {
      return Place.SELF_LOOP;
    } else if (to.equals(earlier.getFirst().to)) {
      return Place.INITIAL_STATE;
    }
    return earlier.stream().anyMatch(move -> move.to.equals(to)) ? Place.VISITED_STATE : Place.NEW_STATE;
  }

  private TraceState event(int index, Step step, Map<String, Value> state, boolean showsState) {
    Map<String, Value> params = new HashMap<>(step.params());
    step.params().keySet().stream().filter(name -> random.nextInt(5) == 0).forEach(params::remove);
    Map<String, Value> shown = new HashMap<>();
    model.variables().stream().filter(variable -> showsState && random.nextBoolean())
        .forEach(variable -> shown.put(variable.name(), part(variable, state)));
    return new TraceState(index, step.action(), params, unlogged.isEmpty() ? shown : state);
  }

  /** Returns the value of a variable, or one entry if it is a function. */
  private Value part(Variable variable, Map<String, Value> state) {
    Value value = state.get(variable.name());
    if (variable.type() != VariableType.FUNCTION) {
      return value;
    }
    Value key = pick(random, List.copyOf(value.asFunction().keySet()));
    return Value.funOf(Map.of(key, value.asFunction().get(key)));
  }

  private static Map<String, Value> overlay(Map<String, Value> state, Map<String, Value> shown) {
    Map<String, Value> result = new HashMap<>(state);
    shown.forEach((name, part) -> {
      Map<Value, Value> entries = new HashMap<>(state.get(name).asFunction());
      entries.putAll(part.asFunction());
      result.put(name, part instanceof Value.Fun ? Value.funOf(entries) : part);
    });
    return result;
  }

  /**
   * Returns the index of the first event that no behaviour matches while it keeps the property, by tracking all
   * possible states. The index is 0 if the initial state violates the property.
   */
  Optional<Integer> firstRejected(List<TraceState> log, Property property) {
    Map<String, Value> start = model.scope(model.initial(), Map.of());
    if (!property.initially().holds(start) || !property.always().holds(start)) {
      return Optional.of(0);
    }
    List<Map<String, Value>> possible = List.of(model.initial());
    for (TraceState event : log) {
      possible = possibleAfter(possible, event, property);
      if (possible.isEmpty()) {
        return Optional.of(event.index());
      }
    }
    return Optional.empty();
  }

  /** Returns whether the property rules out a state in which the log could otherwise end. */
  boolean rulesOutAnEnd(List<TraceState> log, Property property) {
    List<Map<String, Value>> all = List.of(model.initial());
    List<Map<String, Value>> allowed = all;
    for (TraceState event : log) {
      all = possibleAfter(all, event, Property.NONE);
      allowed = possibleAfter(allowed, event, property);
    }
    return !allowed.containsAll(all);
  }

  private List<Map<String, Value>> possibleAfter(List<Map<String, Value>> from, TraceState event, Property property) {
    return withUnloggedSteps(from, property).stream().flatMap(state -> after(state, event, property)).distinct()
        .toList();
  }

  private Set<Map<String, Value>> withUnloggedSteps(List<Map<String, Value>> from, Property property) {
    Set<Map<String, Value>> reached = new HashSet<>(from);
    List<Map<String, Value>> frontier = from;
    for (int i = 0; i < MAX_UNLOGGED; i++) {
      frontier =
          frontier.stream().flatMap(state -> successors(state, step -> unlogged.contains(step.action()), property))
              .filter(reached::add).toList();
    }
    return reached;
  }

  private Stream<Map<String, Value>> after(Map<String, Value> state, TraceState event, Property property) {
    if (event.action().equals(TraceValidator.GIVEN)) {
      return Stream.of(overlay(state, event.vars()))
          .filter(next -> property.always().holds(model.scope(next, Map.of())));
    }
    return successors(state,
        step -> step.action().equals(event.action()) && step.params().entrySet().containsAll(event.params().entrySet()),
        property).filter(next -> overlay(next, event.vars()).equals(next));
  }

  private Stream<Map<String, Value>> successors(Map<String, Value> state, Predicate<Step> isTaken, Property property) {
    return enabled(state).stream().filter(isTaken).flatMap(step -> model.next(state, step).stream())
        .filter(next -> property.always().holds(model.scope(next, Map.of()))
            && property.onSteps().holds(model.stepScope(state, next)));
  }

  static String text(List<TraceState> log) {
    return String.join("\n",
        log.stream().map(event -> "  " + event.index() + " " + event.step() + " " + event.vars()).toList());
  }
}
