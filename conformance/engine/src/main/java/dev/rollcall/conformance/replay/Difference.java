package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * One difference between two values, formatted for a report.
 *
 * @param path the location, such as {@code records[n1].state} or {@code members contains n1}
 * @param left the part of the first value at that path
 * @param right the part of the second value at that path
 */
public record Difference(String path, String left, String right) {

  /** Returns the innermost differences between two values in key order, or an empty list if they are equal. */
  public static List<Difference> between(String path, Value left, Value right) {
    List<Difference> found = new ArrayList<>();
    collect(path, left, right, found);
    return found;
  }

  /** Adds the differences under a path to {@code found}. A value is null if only the other side has that path. */
  private static void collect(String path, Value left, Value right, List<Difference> found) {
    if (Objects.equals(left, right)) {
      return;
    }
    if (left instanceof Value.Rec a && right instanceof Value.Rec b) {
      collectEntries(path + ".", "", a.asFunction(), b.asFunction(), found);
    } else if (left instanceof Value.Fun a && right instanceof Value.Fun b) {
      collectEntries(path + "[", "]", a.entries(), b.entries(), found);
    } else if ((left instanceof Value.Fun && right instanceof Value.Rec)
        || (left instanceof Value.Rec && right instanceof Value.Fun)) {
      // JSON encodes a function with string keys as an object, which is parsed as a record.
      collectEntries(path + "[", "]", left.asFunction(), right.asFunction(), found);
    } else if (left instanceof Value.Seq a && right instanceof Value.Seq b
    // Compare by position only at equal length: one inserted element would make all later positions differ.
        && a.elements().size() == b.elements().size()) {
      for (int i = 0; i < a.elements().size(); i++) {
        collect(path + "[" + (i + 1) + "]", a.elements().get(i), b.elements().get(i), found);
      }
    } else if (left instanceof Value.Set a && right instanceof Value.Set b && overlap(a, b)) {
      collectMembers(path, a, b, found);
    } else {
      found.add(new Difference(path, shown(left), shown(right)));
    }
  }

  private static String shown(Value value) {
    return value == null ? "(absent)" : value.literal();
  }

  private static void collectEntries(
      String open, String close, SortedMap<Value, Value> left, SortedMap<Value, Value> right, List<Difference> found) {
    TreeSet<Value> keys = new TreeSet<>(left.keySet());
    keys.addAll(right.keySet());
    keys.forEach(key -> collect(open + shown(key) + close, left.get(key), right.get(key), found));
  }

  /** Returns whether naming the elements that differ is shorter than showing both sets. */
  private static boolean overlap(Value.Set a, Value.Set b) {
    return a.elements().size() + b.elements().size() > 6 && a.elements().stream().anyMatch(b::contains);
  }

  private static void collectMembers(String path, Value.Set left, Value.Set right, List<Difference> found) {
    TreeSet<Value> all = new TreeSet<>(left.elements());
    all.addAll(right.elements());
    for (Value element : all) {
      boolean inLeft = left.contains(element);
      if (inLeft != right.contains(element)) {
        found.add(new Difference(path + " contains " + shown(element), inLeft ? "yes" : "no", inLeft ? "no" : "yes"));
      }
    }
  }

  /** Returns the variables that differ between two states, in the variable order of the expected state. */
  public static List<VariableDifference> betweenStates(Map<String, Value> expected, Map<String, Value> actual) {
    List<VariableDifference> found = new ArrayList<>();
    expected.forEach((name, value) -> {
      Value other = actual.get(name);
      if (!value.equals(other)) {
        found.add(new VariableDifference(name, value, other, between(name, value, other)));
      }
    });
    return found;
  }

  /** Returns the changes from one state to the next, as lines of the form {@code path: old -> new}. */
  public static List<String> changes(Map<String, Value> before, Map<String, Value> after) {
    return betweenStates(before, after).stream().flatMap(variable -> variable.parts().stream())
        .map(part -> part.path() + ": " + part.left() + " -> " + part.right()).toList();
  }

  /**
   * A variable whose value differs between the spec and the implementation.
   *
   * @param expected the spec's value
   * @param actual the implementation's value
   * @param parts the innermost differences between the two values; not empty
   */
  public record VariableDifference(String variable, Value expected, Value actual, List<Difference> parts) {

    public VariableDifference {
      parts = List.copyOf(parts);
    }
  }
}
