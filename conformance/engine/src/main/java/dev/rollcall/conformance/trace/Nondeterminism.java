package dev.rollcall.conformance.trace;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What a trace records about a step whose parameters do not determine its result. Immutable.
 *
 * @param choices the values of the existentially quantified variables inside the action that lead to the trace's state
 * @param alternatives the other results that the spec allows. Each has the variables that differ from the trace's
 *     state. A {@link Value.Unserializable} stands for values that the trace does not list
 */
public record Nondeterminism(Map<String, Value> choices, List<Map<String, Value>> alternatives) {
  public static final Nondeterminism NONE = new Nondeterminism(Map.of(), List.of());

  /** Limits the size of a trace, which would otherwise grow with the square of the number of results. */
  private static final int MAX_RESULTS = 16;
  private static final Value ANY = new Value.Unserializable("too many values to list");
  /** The header note of a trace whose steps are one selection among those that the spec allows. */
  private static final String NOTE = "covering";

  public Nondeterminism {
    choices = Collections.unmodifiableMap(new LinkedHashMap<>(choices));
    alternatives = List.copyOf(alternatives);
  }

  /** Returns a copy of the state that records these choices and alternatives, and no others. */
  public TraceState recordedIn(TraceState state) {
    return equals(state.nondeterminism()) ? state : new TraceState(state.index(), state.action(), state.params(),
        state.vars(), state.enabled(), state.arePicks(), this);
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
}
