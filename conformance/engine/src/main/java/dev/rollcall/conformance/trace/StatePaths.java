package dev.rollcall.conformance.trace;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Internal: finds and removes the parts of a state by the paths that a divergence prints, such as
 * {@code records[n1].state}. A path begins with a variable. {@code .key} and {@code [key]} mean the same, because JSON
 * does not distinguish a record from a function of strings.
 */
public final class StatePaths {
  /** The note of a trace that lists the parts of variables that were removed from its states, one per line. */
  private static final String NOTE = "ignored-paths";

  private StatePaths() {}

  /** Returns whether the path leads into the named variable or part. */
  static boolean isInside(String path, String outer) {
    return path.startsWith(outer + ".") || path.startsWith(outer + "[");
  }

  /** Returns the variable, or the part of one, at a path. */
  public static Optional<Value> find(Map<String, Value> state, String path) {
    return Optional.ofNullable(state.get(path)).or(() -> state.entrySet().stream()
        .flatMap(variable -> find(variable.getKey(), variable.getValue(), path).stream()).findFirst());
  }

  private static Optional<Value> find(String at, Value value, String path) {
    if (!isInside(path, at)) {
      return Optional.of(value).filter(_ -> path.equals(at));
    }
    return value.asFunction().entrySet().stream()
        .flatMap(entry -> find(child(at, entry.getKey(), path), entry.getValue(), path).stream()).findFirst();
  }

  /** Returns a state without the parts at these paths. It keeps all its variables. */
  public static Map<String, Value> without(Map<String, Value> state, Collection<String> paths) {
    if (paths.isEmpty()) {
      return state;
    }
    Map<String, Value> rest = new LinkedHashMap<>(state);
    paths.forEach(path -> rest.replaceAll((variable, value) -> without(variable, value, path)));
    return rest;
  }

  private static Value without(String at, Value value, String path) {
    if (!isInside(path, at) || find(at, value, path).isEmpty()) {
      return value;
    }
    SortedMap<Value, Value> rest = new TreeMap<>(value.asFunction());
    boolean hasShrunk = rest.keySet().removeIf(key -> child(at, key, path).equals(path));
    rest.replaceAll((key, part) -> without(child(at, key, path), part, path));
    if (value instanceof Value.Rec) {
      Map<String, Value> fields = new TreeMap<>();
      rest.forEach((key, part) -> fields.put(((Value.Str) key).value(), part));
      return Value.recOf(fields);
    }
    // A sequence that loses an element becomes a function, so that the others keep their positions.
    return value instanceof Value.Seq && !hasShrunk ? Value.seqOf(List.copyOf(rest.values())) : Value.funOf(rest);
  }

  /** Returns the path of an entry, in the notation that {@code path} uses at this place. */
  private static String child(String at, Value key, String path) {
    return path.charAt(at.length()) == '.' ? at + "." + key.literal() : at + "[" + key.literal() + "]";
  }

  /** Records which of these paths lead into the trace's variables, so that a replay does not compare those parts. */
  public static TraceHeader ignoring(TraceHeader header, Collection<String> paths) {
    List<String> inner = paths.stream()
        .filter(path -> header.vars().stream().anyMatch(variable -> isInside(path, variable))).toList();
    return inner.isEmpty() ? header : header.withNote(NOTE,
        Stream.concat(ignoredIn(header).stream(), inner.stream()).distinct().sorted()
            .collect(Collectors.joining("\n")));
  }

  /** Returns the paths that {@link #ignoring} has recorded. */
  public static List<String> ignoredIn(TraceHeader header) {
    return header.notes().getOrDefault(NOTE, "").lines().toList();
  }
}
