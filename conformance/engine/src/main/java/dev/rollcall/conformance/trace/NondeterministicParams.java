package dev.rollcall.conformance.trace;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The parameters of a step that do not determine its result, with what a replay needs to know besides. As a map, it has
 * only the parameters, so adapters and comparisons of steps see nothing else. Immutable.
 */
public final class NondeterministicParams extends AbstractMap<String, Value> {
  /** Limits the size of a trace, which would otherwise grow with the square of the number of results. */
  private static final int MAX_RESULTS = 16;
  private static final Value ANY = new Value.Unserializable("too many values to list");
  /** The header note of a trace whose steps are one selection among those that the spec allows. */
  private static final String NOTE = "covering";

  private final Map<String, Value> params;
  private final Map<String, Value> choices;
  private final List<Map<String, Value>> alternatives;

  private NondeterministicParams(
      Map<String, Value> params, Map<String, Value> choices, List<Map<String, Value>> alternatives) {
    this.params = Collections.unmodifiableMap(new LinkedHashMap<>(params));
    this.choices = Collections.unmodifiableMap(new LinkedHashMap<>(choices));
    this.alternatives = List.copyOf(alternatives);
  }

  /** Returns {@code params} itself if there are neither choices nor alternatives, or if another tool picked them. */
  public static Map<String, Value> of(
      Map<String, Value> params, Map<String, Value> choices, List<Map<String, Value>> alternatives) {
    return params instanceof Picks || (choices.isEmpty() && alternatives.isEmpty()) ? params
        : new NondeterministicParams(params, choices, alternatives);
  }

  /** Returns the values of the existentially quantified variables inside the action that lead to the trace's state. */
  public static Map<String, Value> choices(Map<String, Value> params) {
    return params instanceof NondeterministicParams step ? step.choices : Map.of();
  }

  /**
   * Returns the other results that the spec allows for the step. Each has the variables that differ from the trace's
   * state. A {@link Value.Unserializable} stands for values that the trace does not list.
   */
  public static List<Map<String, Value>> alternatives(Map<String, Value> params) {
    return params instanceof NondeterministicParams step ? step.alternatives : List.of();
  }

  /** Returns a function from each result of a step to its {@link #alternatives}. */
  public static Function<Map<String, Value>, List<Map<String, Value>>> alternativesAmong(
      List<Map<String, Value>> results) {
    List<Map<String, Value>> distinct = results.stream().distinct().limit(MAX_RESULTS + 1).toList();
    if (distinct.size() <= MAX_RESULTS) {
      return taken -> distinct.stream().map(other -> differing(other, taken)).filter(rest -> !rest.isEmpty()).toList();
    }
    Map<String, Value> open = new LinkedHashMap<>();
    results.get(0).forEach((name, value) -> {
      if (results.stream().anyMatch(result -> !value.equals(result.get(name)))) {
        open.put(name, ANY);
      }
    });
    return taken -> List.of(open);
  }

  private static Map<String, Value> differing(Map<String, Value> state, Map<String, Value> from) {
    Map<String, Value> rest = new LinkedHashMap<>(state);
    rest.entrySet().removeIf(variable -> variable.getValue().equals(from.get(variable.getKey())));
    return rest;
  }

  /** Converts the array {@code alternatives} of a trace file. Skips elements that another tool may have put there. */
  static List<Map<String, Value>> read(Value alternatives) {
    return alternatives.parts().stream().filter(Value.Rec.class::isInstance)
        .<Map<String, Value>>map(state -> ((Value.Rec) state).fields()).toList();
  }

  /** Returns the parameters followed by the choices, as exploration sends them to a system that takes choices. */
  public static Map<String, Value> withChoices(Map<String, Value> params, Map<String, Value> choices) {
    Map<String, Value> all = new LinkedHashMap<>(params);
    all.putAll(choices);
    return of(all, choices, List.of());
  }

  /**
   * Marks a trace of a covering suite. Unlike the trace of a failure, it has every value of a parameter in turn, so a
   * system that chooses that parameter itself cannot be expected to follow.
   */
  public static TraceHeader covering(TraceHeader header) {
    return header.withNote(NOTE, "transitions");
  }

  public static boolean isCovering(TraceHeader header) {
    return header.notes().containsKey(NOTE);
  }

  /** Returns the trace without its choices and alternatives, as earlier releases wrote it. */
  public static Trace omittedFrom(Trace trace) {
    return new Trace(trace.header(), trace.states().stream().map(state -> new TraceState(state.index(), state.action(),
        state.params() instanceof NondeterministicParams step ? step.params : state.params(), state.vars(),
        state.enabled())).toList());
  }

  @Override
  public Set<Entry<String, Value>> entrySet() {
    return params.entrySet();
  }
}
