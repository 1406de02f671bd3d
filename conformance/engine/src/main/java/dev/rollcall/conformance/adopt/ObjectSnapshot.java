package dev.rollcall.conformance.adopt;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/** An immutable snapshot of an object: its class and a snapshot of each field. Equality is structural. */
final class ObjectSnapshot {
  /** The placeholder for the value of a {@link MayDiffer} field. */
  static final Object LEFT_OUT = new Object() {
    @Override
    public String toString() {
      return "(may differ)";
    }
  };

  private final Class<?> type;
  private final List<String> names;
  private final Object[] values;
  private final int hash;

  /**
   * @param names the field names; all instances of a class share one list
   * @param values the snapshots of the fields, in the same order
   */
  ObjectSnapshot(Class<?> type, List<String> names, Object[] values) {
    this.type = type;
    this.names = names;
    this.values = values;
    this.hash = 31 * type.hashCode() + Arrays.hashCode(values);
  }

  /** A cyclic reference to the enclosing object that is {@code levels} levels up. */
  record Loop(int levels) {}

  /** The snapshot of an object whose state cannot be read. Only its class is compared. */
  record Opaque(Class<?> type) {}

  /** Describes the first difference between two snapshots, with its path and both values. */
  static String difference(String path, Object was, Object is) {
    if (was instanceof ObjectSnapshot a && is instanceof ObjectSnapshot b && a.type == b.type
        && a.names.equals(b.names)) {
      for (int i = 0; i < a.values.length; i++) {
        if (!Objects.equals(a.values[i], b.values[i])) {
          return difference(path + "." + a.names.get(i), a.values[i], b.values[i]);
        }
      }
    }
    return path + " was " + was + " and is " + is;
  }

  @Override
  public boolean equals(Object other) {
    return this == other || other instanceof ObjectSnapshot that && hash == that.hash && type == that.type
        && Arrays.equals(values, that.values);
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public String toString() {
    StringJoiner fields = new StringJoiner(", ", type.getSimpleName() + "(", ")");
    for (int i = 0; i < values.length; i++) {
      fields.add(names.get(i) + " = " + values[i]);
    }
    return fields.toString();
  }
}
