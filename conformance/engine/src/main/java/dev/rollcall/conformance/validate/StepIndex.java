package dev.rollcall.conformance.validate;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Looks up the spec's steps that match a logged event or share parameter values with it. Not thread-safe. */
final class StepIndex {
  private static final int MAX_CACHED = 10_000;

  private final Evaluator spec;
  private final Set<String> unlogged;

  /** The spec steps indexed by the maps below. */
  private List<ActionLabel> actions = List.of();
  private final Map<String, List<ActionLabel>> byName = new HashMap<>();
  private final Map<Map<String, Value>, List<ActionLabel>> byParams = new HashMap<>();
  private final Map<Set<Value>, List<ActionLabel>> related = new HashMap<>();
  final Set<String> integerKeyed = new TreeSet<>();

  StepIndex(Evaluator spec, Set<String> unlogged) {
    this.spec = spec;
    this.unlogged = unlogged;
  }

  /**
   * Returns the spec steps that match the event's action and parameters. Ignores extra logged parameters, because they
   * may name quantified variables inside the action.
   */
  List<ActionLabel> named(TraceState event, StateHandle state) {
    read(state);
    List<ActionLabel> named = byName.getOrDefault(event.action(), List.of());
    if (event.params().isEmpty()) {
      return named;
    }
    List<ActionLabel> known = byParams.computeIfAbsent(event.params(), params -> actions.stream()
        .filter(label -> keyed(params, label.params()).entrySet().stream()
            .allMatch(given -> label.params().getOrDefault(given.getKey(), given.getValue()).equals(given.getValue())))
        .toList());
    return known.stream().filter(label -> label.action().equals(event.action())).toList();
  }

  /**
   * Returns whether the event has an unknown parameter. Valid names are the action's declared parameters and its
   * existentially quantified variables.
   */
  boolean hasUnknownParameter(TraceState event, StateHandle state) {
    read(state);
    List<ActionLabel> namesakes = byName.getOrDefault(event.action(), List.of());
    return !namesakes.isEmpty() && event.params().keySet().stream().anyMatch(name -> namesakes.stream()
        .noneMatch(label -> label.params().containsKey(name) || spec.mayChoose(state, label, name)));
  }

  /**
   * Returns the parameters that an event omits, as in {@code n of Ack}.
   *
   * @param to the state after the event, if it is known; the result then includes the choices inside the action
   */
  Stream<String> omitted(TraceState event, StateHandle from, Optional<StateHandle> to) {
    return named(event, from).stream()
        .flatMap(label -> to.isPresent() ? from.choices(label, to).stream() : Stream.of(label.params()))
        .flatMap(all -> all.keySet().stream()).filter(name -> !event.params().containsKey(name))
        .map(name -> name + " of " + event.action());
  }

  /** Returns whether the action's quantified variables can take their logged values in this transition. */
  boolean chooses(TraceState event, ActionLabel action, StateHandle from, StateHandle to) {
    return action.params().keySet().containsAll(event.params().keySet()) || from.choices(action, Optional.of(to))
        .stream().anyMatch(all -> has(all, event.params()));
  }

  private boolean has(Map<String, Value> ofSpec, Map<String, Value> logged) {
    return ofSpec.entrySet().containsAll(keyed(logged, ofSpec).entrySet());
  }

  /** Applies {@link PartialValue#withIntegerKeys} to each logged value, and records which values changed. */
  Map<String, Value> keyed(Map<String, Value> logged, Map<String, Value> ofSpec) {
    Map<String, Value> read = new HashMap<>(logged);
    read.replaceAll((name, value) -> PartialValue.withIntegerKeys(value, ofSpec.getOrDefault(name, value)));
    read.keySet().stream().filter(name -> !logged.get(name).equals(read.get(name))).forEach(integerKeyed::add);
    return read;
  }

  /** Returns the event with its parameters in the spec's declaration order, if the spec has a matching action. */
  TraceState inOrder(TraceState event, StateHandle state) {
    Map<String, Value> params = new LinkedHashMap<>();
    named(event, state).stream().findFirst().ifPresent(
        label -> label.params().keySet().stream().filter(event.params()::containsKey)
            .forEach(name -> params.put(name, event.params().get(name))));
    params.putAll(event.params());
    return params.isEmpty() ? event : new TraceState(event.index(), event.action(), params, event.vars());
  }

  boolean hasUnloggedActions() {
    return !unlogged.isEmpty();
  }

  /**
   * Returns the unlogged steps related to the given values. A step is related if each of its parameters contains one of
   * the values. An empty set matches all unlogged steps.
   */
  List<ActionLabel> related(Set<Value> names, StateHandle state) {
    read(state);
    return related.computeIfAbsent(names, _ -> actions.stream()
        .filter(label -> unlogged.contains(label.action()))
        .filter(label -> label.params().values().stream().allMatch(value -> isRelated(value, names))).toList());
  }

  /** Returns why no action of the spec matches the event, or an empty string if one does. */
  String mismatch(TraceState event, StateHandle state) {
    List<ActionLabel> named = named(event, state);
    if (named.stream().anyMatch(label -> label.params().keySet().containsAll(event.params().keySet()))) {
      return "";
    }
    List<Map<String, Value>> enabled = named.stream().flatMap(label -> spec.successors(state, label).stream()
        .flatMap(to -> state.choices(label, Optional.of(to)).stream())).distinct().toList();
    if (enabled.stream().anyMatch(all -> has(all, event.params()))
        || (enabled.isEmpty() && named.stream().flatMap(label -> state.choices(label, Optional.empty()).stream())
            .anyMatch(all -> all.keySet().containsAll(event.params().keySet())))) {
      return "";
    } else if (enabled.stream().anyMatch(all -> all.keySet().containsAll(event.params().keySet()))) {
      return "No step of " + event.action() + " makes this choice here. The spec allows, for example, "
          + TraceState.step(event.action(), enabled.get(0)) + ".";
    }
    List<ActionLabel> namesakes = byName.getOrDefault(event.action(), List.of());
    if (namesakes.isEmpty()) {
      return "The spec has no action " + event.action() + ". It has "
          + String.join(", ", new TreeSet<>(byName.keySet()))
          + ".";
    }
    for (Map.Entry<String, Value> param : event.params().entrySet()) {
      if (!namesakes.get(0).params().containsKey(param.getKey())) {
        if (named.isEmpty()) {
          continue; // This name may be an inner choice, so look for another wrong parameter.
        }
        return event.action() + " has no parameter " + param.getKey() + ". It has "
            + String.join(", ", namesakes.get(0).params().keySet()) + ". No choice inside it has this name here.";
      } else if (namesakes.stream().noneMatch(label -> has(label.params(), Map.ofEntries(param)))) {
        return "No step of " + event.action() + " has " + param.getKey() + " = " + param.getValue().literal()
            + namesakes.stream().map(label -> label.params().getOrDefault(param.getKey(), Value.setOf()))
                .filter(value -> value.toString().equals(param.getValue().toString())).findFirst()
                .map(value -> ". The spec has " + value.literal() + ": log the value with that type.")
                .orElse(". The constants of the configuration must have all names of the log.");
      }
    }
    return "No step of " + event.action() + " has these parameters together.";
  }

  private static boolean isRelated(Value value, Set<Value> names) {
    Set<Value> own = new HashSet<>();
    addNames(value, own);
    return names.isEmpty() || own.stream().anyMatch(names::contains)
        || names.stream().anyMatch(name -> PartialValue.withIntegerKeys(name, value).equals(value));
  }

  /** Returns the given values together with all strings nested in them. */
  static Set<Value> names(Collection<Value> values) {
    Set<Value> names = new HashSet<>(values);
    values.forEach(value -> addNames(value, names));
    return names;
  }

  /** Collects the strings nested in a value, so that a (node, incarnation) parameter matches an event of that node. */
  private static void addNames(Value value, Set<Value> names) {
    if (value instanceof Value.Str) {
      names.add(value);
    }
    value.parts().forEach(part -> addNames(part, names));
  }

  private void read(StateHandle state) {
    List<ActionLabel> now = spec.actions(state);
    if (now != actions || byParams.size() + related.size() > MAX_CACHED) {
      actions = now;
      byName.clear();
      byParams.clear();
      related.clear();
      now.forEach(label -> byName.computeIfAbsent(label.action(), name -> new ArrayList<>()).add(label));
    }
  }
}
