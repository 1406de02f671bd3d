package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * A place where two values differ, as text for people.
 *
 * @param path the place, such as {@code records[n1].state} or {@code members contains n1}
 * @param left what the first value has there
 * @param right what the second value has there
 */
public record Difference(String path, String left, String right) {

  /** Returns the narrowest places where two values differ, in the order of their keys; empty if equal. */
  public static List<Difference> between(String path, Value left, Value right) {
    List<Difference> found = new ArrayList<>();
    collect(path, left, right, found);
    return found;
  }

  /** A value may be null, where only the other side has one. */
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
      // JSON shows a function of names as an object, which is read as a record.
      collectEntries(path + "[", "]", left.asFunction(), right.asFunction(), found);
    } else if (left instanceof Value.Seq a && right instanceof Value.Seq b
    // One element more or less shifts the rest: positions would all differ and say little.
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

  /** Returns all differences between two states' variables, in the order of the first. */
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

  /** Returns what a step changes between two states, each part on a line. */
  public static List<String> changes(Map<String, Value> before, Map<String, Value> after) {
    return betweenStates(before, after).stream().flatMap(variable -> variable.parts().stream())
        .map(part -> part.path() + ": " + part.left() + " -> " + part.right()).toList();
  }

  /**
   * One variable of which spec and production have different values.
   *
   * @param variable the variable's name
   * @param expected the spec's value
   * @param actual production's value
   * @param parts where within the values they differ, as narrow as their shapes allow; not empty
   */
  public record VariableDifference(String variable, Value expected, Value actual, List<Difference> parts) {

    public VariableDifference {
      parts = List.copyOf(parts);
    }
  }
}
