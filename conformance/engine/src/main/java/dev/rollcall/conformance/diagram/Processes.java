package dev.rollcall.conformance.diagram;

import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The sorted process names of a trace. A step's argument counts as a process name if it is also in the domain of a
 * function variable. Immutable.
 */
record Processes(List<String> names) {

  static Processes of(Trace trace) {
    Set<String> arguments = new HashSet<>();
    trace.states().get(0).vars().values()
        .forEach(value -> value.asFunction().keySet().forEach(argument -> arguments.add(argument.toString())));
    Set<Value> parameters = new TreeSet<>();
    trace.states().forEach(state -> state.params().values().forEach(value -> parameters.addAll(elements(value))));
    return new Processes(parameters.stream().map(Value::toString).filter(arguments::contains).toList());
  }

  private static List<Value> elements(Value value) {
    return value instanceof Value.Set set ? set.elements() : List.of(value);
  }

  /** Returns the process that takes a step, followed by its targets, if any. Empty for an environment step. */
  List<String> actors(TraceState step) {
    return step.params().values().stream().map(Value::toString).filter(names::contains).toList();
  }

  /** Returns the processes that occur in a step's parameters, including those inside sets. */
  List<String> mentioned(TraceState step) {
    return step.params().values().stream().flatMap(value -> elements(value).stream()).map(Value::toString)
        .filter(names::contains).distinct().toList();
  }

  /** Returns the label of a step's arrow, without the parameters that the arrow's ends already show. */
  String label(TraceState step) {
    if (!step.hasAction() || actors(step).size() > 2) {
      return step.step();
    }
    Map<String, Value> others = new LinkedHashMap<>(step.params());
    others.values().removeIf(value -> names.contains(value.toString()));
    return TraceState.step(step.action(), others);
  }
}
