package dev.rollcall.conformance.trace;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The metadata of a trace. Unknown values are empty strings. Immutable.
 *
 * @param module the spec's module
 * @param model the model (bounds) under which the trace was found
 * @param source what produced the trace: a tool, or the file a tool read
 * @param seed the seed that reproduces the trace
 * @param notes additional metadata, sorted by name
 * @param constants the spec's CONSTANTS that the trace records, by name
 * @param vars the spec's variables, in the order states list them
 */
public record TraceHeader(
    String module,
    String model,
    String source,
    String seed,
    Map<String, String> notes,
    Map<String, Value> constants,
    List<String> vars) {

  public TraceHeader {
    notes = Collections.unmodifiableMap(new TreeMap<>(notes));
    constants = Collections.unmodifiableMap(new LinkedHashMap<>(constants));
    vars = List.copyOf(vars);
  }

  /** Returns a header without a seed, notes or constants. */
  public static TraceHeader of(String module, String model, String source, List<String> vars) {
    return new TraceHeader(module, model, source, "", Map.of(), Map.of(), vars);
  }

  /** Returns a copy with the given note added, replacing any note of the same name. */
  public TraceHeader withNote(String name, String text) {
    Map<String, String> more = new TreeMap<>(notes);
    more.put(name, text);
    return new TraceHeader(module, model, source, seed, more, constants, vars);
  }

  /** Returns a copy with the seed that reproduces the trace. */
  public TraceHeader withSeed(String newSeed) {
    return new TraceHeader(module, model, source, newSeed, notes, constants, vars);
  }

  /** Returns a copy with the given constants. */
  public TraceHeader withConstants(Map<String, Value> newConstants) {
    return new TraceHeader(module, model, source, seed, notes, newConstants, vars);
  }
}
