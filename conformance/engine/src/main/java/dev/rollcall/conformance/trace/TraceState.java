package dev.rollcall.conformance.trace;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One state of a trace and the step that led to it. Immutable.
 *
 * @param index the state's position, 0 for the initial state, whose action is {@link #INIT}
 * @param action the TLA+ name of the action that led here, or {@link #NO_ACTION} where the tool that wrote the trace
 *     did not record one
 * @param params the action's parameters by name, in the order the spec quantifies them unless they are picks
 * @param vars every variable of the spec, in the order the header declares them
 * @param enabled all steps enabled in this state, including self-loops, formatted by {@link #step(String, Map)}; empty
 *     if the trace does not record them
 * @param arePicks whether {@code params} are the values that a tool such as Quint picked in the step. Picks are not in
 *     declaration order, and may include values that the action does not take
 * @param nondeterminism the step's choices and its other possible results
 */
public record TraceState(
    int index,
    String action,
    Map<String, Value> params,
    Map<String, Value> vars,
    Optional<SortedSet<String>> enabled,
    boolean arePicks,
    Nondeterminism nondeterminism) {

  /** The action name of the initial state. */
  public static final String INIT = "Init";

  /** The action name of a step whose action was not recorded. */
  public static final String NO_ACTION = "";

  public TraceState {
    Objects.requireNonNull(action, "action");
    Objects.requireNonNull(nondeterminism, "nondeterminism");
    params = Collections.unmodifiableMap(new LinkedHashMap<>(params));
    vars = Collections.unmodifiableMap(new LinkedHashMap<>(vars));
    enabled = enabled.map(TraceState::sorted);
  }

  /** Creates a state whose step has ordinary parameters, which determine its result. */
  public TraceState(int index, String action, Map<String, Value> params, Map<String, Value> vars,
      Optional<SortedSet<String>> enabled) {
    this(index, action, params, vars, enabled, false, Nondeterminism.NONE);
  }

  /** Creates a state whose enabled steps are not recorded. */
  public TraceState(
      int index, String action, Map<String, Value> params, Map<String, Value> vars) {
    this(index, action, params, vars, Optional.empty());
  }

  private static SortedSet<String> sorted(Collection<String> steps) {
    SortedSet<String> sorted = new TreeSet<>();
    sorted.addAll(steps);
    return Collections.unmodifiableSortedSet(sorted);
  }

  /** Returns whether the trace records the action that led to this state. */
  public boolean hasAction() {
    return !action.isEmpty();
  }

  /** Returns the step that led to this state, formatted by {@link #step(String, Map)}. */
  public String step() {
    return step(hasAction() ? action : "(action not recorded)", params);
  }

  /** Formats an action with named parameters, such as {@code Join(n = n1)}. */
  public static String step(String action, Map<String, Value> params) {
    return params.isEmpty()
        ? action
        : params.entrySet().stream()
            .map(param -> param.getKey() + " = " + param.getValue())
            .collect(Collectors.joining(", ", action + "(", ")"));
  }

  /** Returns the steps of a behaviour: the {@link #step()} of each state except the first. */
  public static List<String> steps(List<TraceState> behaviour) {
    return behaviour.stream().skip(1).map(TraceState::step).toList();
  }

  /** Returns a copy with another index, for renumbering a trace after steps were removed. */
  public TraceState at(int newIndex) {
    return new TraceState(newIndex, action, params, vars, enabled, arePicks, nondeterminism);
  }

  /** Returns a copy that records the complete set of steps enabled in this state. */
  public TraceState withEnabled(Collection<String> steps) {
    return new TraceState(index, action, params, vars, Optional.of(sorted(steps)), arePicks, nondeterminism);
  }
}
