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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Generates partial logs of a model, and decides which are valid. The logs omit some parameters, variables and function
 * entries.
 */
final class Logs {
  private static final int LENGTH = 10;
  private static final int ATTEMPTS = 40;

  enum Fault {
    NONE, WRONG_EVENT, WRONG_STATE, MISSING_EVENT,
    /**
     * The log contains a disabled step after a partial state: a {@code Given} event that specifies only one entry of a
     * function variable.
     */
    DISABLED_AFTER_PARTIAL_GIVEN
  }

  private final Model model;
  private final SplittableRandom random;
  private final List<Map<String, Value>> states;
  private final List<Step> steps;

  Logs(Model model) {
    this.model = model;
    this.random = new SplittableRandom(model.seed());
    this.states = model.states();
    this.steps = model.steps(states);
  }

  /**
   * Returns a log that is invalid because of the given fault, or a valid log if the fault is NONE. The result is empty
   * if no such log is found.
   */
  Optional<List<TraceState>> with(Fault fault) {
    return Stream.generate(() -> walk(fault)).limit(ATTEMPTS)
        .filter(log -> !log.isEmpty() && isValid(log) == (fault == Fault.NONE)).findFirst();
  }

  private List<TraceState> walk(Fault fault) {
    List<TraceState> log = new ArrayList<>();
    Map<String, Value> state = model.initial();
    int faultAt = random.nextInt(LENGTH);
    for (int i = 0; i < LENGTH; i++) {
      Fault here = i == faultAt ? fault : Fault.NONE;
      boolean needsFunction = here == Fault.DISABLED_AFTER_PARTIAL_GIVEN;
      Variable input = pick(random, model.variables());
      if (needsFunction ? input.type() == VariableType.FUNCTION : random.nextInt(4) == 0) {
        Map<String, Value> given = Map.of(input.name(), part(input, pick(random, states)));
        log.add(new TraceState(log.size() + 1, TraceValidator.GIVEN, Map.of(), given));
        state = overlay(state, given);
      } else if (needsFunction) {
        return List.of();
      }
      List<Step> enabled = model.enabled(state);
      if (enabled.isEmpty()) {
        break;
      }
      Step step = pick(random, enabled);
      state = model.next(state, step).orElseThrow();
      if (here != Fault.MISSING_EVENT) {
        log.add(event(log.size() + 1, here == Fault.WRONG_EVENT || needsFunction ? pick(random, steps) : step,
            here == Fault.WRONG_STATE ? pick(random, states) : state, !needsFunction));
      }
    }
    return log;
  }

  private TraceState event(int index, Step step, Map<String, Value> state, boolean showsState) {
    Map<String, Value> params = new HashMap<>(step.params());
    step.params().keySet().stream().filter(name -> random.nextInt(5) == 0).forEach(params::remove);
    Map<String, Value> shown = new HashMap<>();
    model.variables().stream().filter(variable -> showsState && random.nextBoolean())
        .forEach(variable -> shown.put(variable.name(), part(variable, state)));
    return new TraceState(index, step.action(), params, shown);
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

  /** Returns whether some behaviour of the model matches the log, by tracking all possible states. */
  private boolean isValid(List<TraceState> log) {
    List<Map<String, Value>> possible = List.of(model.initial());
    for (TraceState event : log) {
      possible = possible.stream().flatMap(state -> after(state, event)).distinct().toList();
    }
    return !possible.isEmpty();
  }

  private Stream<Map<String, Value>> after(Map<String, Value> state, TraceState event) {
    if (event.action().equals(TraceValidator.GIVEN)) {
      return Stream.of(overlay(state, event.vars()));
    }
    return model.steps(List.of(state)).stream()
        .filter(step -> step.action().equals(event.action())
            && step.params().entrySet().containsAll(event.params().entrySet()))
        .flatMap(step -> model.next(state, step).stream()).filter(next -> overlay(next, event.vars()).equals(next));
  }

  static String text(List<TraceState> log) {
    return String.join("\n", log.stream().map(event -> "  " + event.step() + " " + event.vars()).toList());
  }
}
