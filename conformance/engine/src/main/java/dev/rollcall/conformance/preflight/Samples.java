package dev.rollcall.conformance.preflight;

import dev.rollcall.conformance.trace.Value;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Collects the observed values of a variable or parameter, and infers a Java type for them. Not thread-safe. */
final class Samples {
  private static final int MAX_EXAMPLES = 12;

  private enum Kind {
    NUMBER, BOOLEAN, STRING, SET, SEQUENCE, FUNCTION, RECORD
  }

  private final Set<Kind> kinds = EnumSet.noneOf(Kind.class);
  /** The first few distinct values seen. Collection stops once there are more than {@link #MAX_EXAMPLES}. */
  private final Set<Value> examples = new TreeSet<>();
  private boolean isHuge;
  private Samples keys;
  private Samples parts;

  void add(Value value) {
    if (examples.size() <= MAX_EXAMPLES && !examples.add(value)) {
      return;
    }
    switch (value) {
      case Value.Int number -> {
        kinds.add(Kind.NUMBER);
        isHuge |= number.value().bitLength() > 31;
      }
      case Value.Bool _ -> kinds.add(Kind.BOOLEAN);
      case Value.Str _ -> kinds.add(Kind.STRING);
      case Value.Set _ -> kinds.add(Kind.SET);
      case Value.Seq _ -> kinds.add(Kind.SEQUENCE);
      case Value.Fun fun -> {
        kinds.add(Kind.FUNCTION);
        keys = keys == null ? new Samples() : keys;
        fun.entries().keySet().forEach(keys::add);
      }
      case Value.Rec _ -> kinds.add(Kind.RECORD);
      case Value.Unserializable _ -> {}
    }
    parts = parts == null ? new Samples() : parts;
    value.parts().forEach(parts::add);
  }

  /**
   * Returns the sentinel, such as {@code None}, or an empty string. A sentinel is a lone string among values of another
   * type.
   */
  String none() {
    Set<String> texts = examples.stream().filter(Value.Str.class::isInstance).map(Value::toString)
        .collect(Collectors.toCollection(TreeSet::new));
    return kinds.size() == 2 && kinds.contains(Kind.STRING) && texts.size() == 1 ? texts.iterator().next() : "";
  }

  /** Returns the values as a TLA+ set literal if they are a few numbers or strings; otherwise empty. */
  String literal() {
    boolean isScalar = examples.size() <= MAX_EXAMPLES && kinds.size() == 1
        && (kinds.contains(Kind.NUMBER) || kinds.contains(Kind.STRING));
    return !isScalar ? "" : examples.stream()
        .map(value -> kinds.contains(Kind.STRING) ? '"' + value.toString() + '"' : value.toString())
        .collect(Collectors.joining(", ", "{", "}"));
  }

  boolean isWithin(Value set) {
    return examples.size() <= MAX_EXAMPLES && set instanceof Value.Set all && all.elements().containsAll(examples);
  }

  String examples() {
    String some = examples.stream().limit(3).map(Value::toString).collect(Collectors.joining(", "));
    return examples.size() > 3 ? some + ", ..." : some;
  }

  /** Returns the Java type that represents these values. */
  String javaType() {
    return none().isEmpty() ? type(kinds, false) : type(others(), true);
  }

  private Set<Kind> others() {
    Set<Kind> others = EnumSet.copyOf(kinds);
    others.remove(Kind.STRING);
    return others;
  }

  private String type(Set<Kind> of, boolean isBoxed) {
    if (of.size() != 1) {
      return "Value";
    }
    return switch (of.iterator().next()) {
      case NUMBER -> isHuge ? "BigInteger" : isBoxed ? "Integer" : "int";
      case BOOLEAN -> isBoxed ? "Boolean" : "boolean";
      case STRING -> "String";
      case SET -> "Set<" + partType() + ">";
      case SEQUENCE -> "List<" + partType() + ">";
      case FUNCTION ->
          keys.kinds.size() == 1 ? "Map<" + keys.type(keys.kinds, true) + ", " + partType() + ">" : "Value";
      case RECORD -> parts.kinds.size() == 1 ? "Map<String, " + partType() + ">" : "Value";
    };
  }

  private String partType() {
    return parts.kinds.size() == 1 ? parts.type(parts.kinds, true) : "Value";
  }
}
