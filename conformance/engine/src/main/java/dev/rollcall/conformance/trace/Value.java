package dev.rollcall.conformance.trace;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A TLA+ value from TLC, an ITF file, or a projection of the implementation's state. Equality is that of TLA+, except
 * that a model value equals the string of its name. A function on 1..n thus equals a sequence, and a function on
 * strings equals a record, but each keeps its original kind for output.
 *
 * <p>Create values with the static factories, which copy and sort their arguments. Values are immutable and
 * thread-safe, and collections cache their hashes. Comparing, hashing and printing recurse to the nesting depth, which
 * {@link ItfLimits} bounds for values read from files.
 */
public sealed interface Value extends Comparable<Value> {

  /** An integer of any size. */
  record Int(BigInteger value) implements Value {
    /** Cached instances of small non-negative integers. */
    private static final Value[] COMMON =
        IntStream.range(0, 1024).mapToObj(i -> new Int(BigInteger.valueOf(i))).toArray(Value[]::new);

    @Override
    public String toString() {
      return value.toString();
    }
  }

  /** TRUE or FALSE. */
  record Bool(boolean value) implements Value {
    private static final Value TRUE = new Bool(true);
    private static final Value FALSE = new Bool(false);

    @Override
    public String toString() {
      return value ? "TRUE" : "FALSE";
    }
  }

  /** A string, or a model value under its name. */
  record Str(String value) implements Value {
    @Override
    public String toString() {
      return value;
    }
  }

  /** A placeholder with a description of a value that could not be serialized, such as an infinite set. */
  record Unserializable(String text) implements Value {
    @Override
    public String toString() {
      return "(not written: " + text + ")";
    }
  }

  /** A collection: its hash is computed once, and equality is that of TLA+. */
  abstract sealed class Compound {
    private final int hash;

    private Compound(int hash) {
      this.hash = hash;
    }

    @Override
    public final int hashCode() {
      return hash;
    }

    @Override
    public final boolean equals(Object other) {
      return this == other
          || (other instanceof Compound that
              && hash == that.hash
              && ValueOrder.compare((Value) this, (Value) that) == 0);
    }

    @Override
    public final String toString() {
      return ((Value) this).text(name -> name);
    }
  }

  /** A finite set. */
  final class Set extends Compound implements Value {
    private final List<Value> elements;

    private Set(List<Value> sortedDistinct) {
      super(31 * sortedDistinct.hashCode() + 1);
      this.elements = sortedDistinct;
    }

    /** Returns the sorted, distinct elements as an unmodifiable list. */
    public List<Value> elements() {
      return elements;
    }

    public boolean contains(Value element) {
      return Collections.binarySearch(elements, element) >= 0;
    }
  }

  /** A sequence or a tuple, which are the same in TLA+. */
  final class Seq extends Compound implements Value {
    private final List<Value> elements;

    private Seq(List<Value> elements) {
      super(ValueOrder.hashOfSequence(elements));
      this.elements = elements;
    }

    /** Returns the elements as an unmodifiable list. */
    public List<Value> elements() {
      return elements;
    }
  }

  /** A function with a finite domain. */
  final class Fun extends Compound implements Value {
    private final SortedMap<Value, Value> entries;

    private Fun(TreeMap<Value, Value> entries) {
      super(ValueOrder.hashOfEntries(entries));
      this.entries = Collections.unmodifiableSortedMap(entries);
    }

    /** Returns an unmodifiable map from arguments to results, sorted by argument. */
    public SortedMap<Value, Value> entries() {
      return entries;
    }
  }

  /** A TLA+ record. */
  final class Rec extends Compound implements Value {
    private final SortedMap<String, Value> fields;

    private Rec(TreeMap<String, Value> fields) {
      super(ValueOrder.hashOfFields(fields));
      this.fields = Collections.unmodifiableSortedMap(fields);
    }

    /** Returns an unmodifiable map of the fields, sorted by name. */
    public SortedMap<String, Value> fields() {
      return fields;
    }
  }

  static Value of(long value) {
    return value >= 0 && value < Int.COMMON.length ? Int.COMMON[(int) value] : new Int(BigInteger.valueOf(value));
  }

  static Value of(BigInteger value) {
    return value.bitLength() < Long.SIZE ? of(value.longValue()) : new Int(value);
  }

  static Value of(boolean value) {
    return value ? Bool.TRUE : Bool.FALSE;
  }

  /** Returns a string value, which also represents the model value of that name. */
  static Value of(String value) {
    return new Str(value);
  }

  /** Returns the set of the given elements, without duplicates. */
  static Value setOf(Collection<? extends Value> elements) {
    Value[] sorted = elements.toArray(new Value[0]);
    Arrays.sort(sorted);
    int distinct = 0;
    for (Value element : sorted) {
      if (distinct == 0 || !sorted[distinct - 1].equals(element)) {
        sorted[distinct++] = element;
      }
    }
    return new Set(List.of(distinct == sorted.length ? sorted : Arrays.copyOf(sorted, distinct)));
  }

  static Value setOf(Value... elements) {
    return setOf(Arrays.asList(elements));
  }

  /** Returns the sequence, or tuple, of the given elements. */
  static Value seqOf(List<? extends Value> elements) {
    return new Seq(List.copyOf(elements));
  }

  static Value seqOf(Value... elements) {
    return new Seq(List.of(elements));
  }

  /** Returns the function with the given entries. The map's order is irrelevant. */
  static Value funOf(Map<? extends Value, ? extends Value> entries) {
    // Copy the entries one by one, so that a sorted map's comparator is not inherited.
    TreeMap<Value, Value> sorted = new TreeMap<>();
    entries.forEach(sorted::put);
    return new Fun(sorted);
  }

  /** Returns the record with the given fields. The map's order is irrelevant. */
  static Value recOf(Map<String, ? extends Value> fields) {
    TreeMap<String, Value> sorted = new TreeMap<>();
    fields.forEach(sorted::put);
    return new Rec(sorted);
  }

  /**
   * Returns a function's entries. A sequence is keyed by position, and a record by field name. Any other value gives an
   * empty map.
   */
  default SortedMap<Value, Value> asFunction() {
    if (this instanceof Fun function) {
      return function.entries;
    }
    SortedMap<Value, Value> entries = new TreeMap<>();
    if (this instanceof Rec record) {
      record.fields.forEach((name, value) -> entries.put(of(name), value));
    } else if (this instanceof Seq sequence) {
      sequence.elements.forEach(element -> entries.put(of(entries.size() + 1), element));
    }
    return entries;
  }

  /** Returns the elements of a set, or the values in the range of a function; empty for any other kind of value. */
  default Collection<Value> parts() {
    return this instanceof Set set ? set.elements : asFunction().values();
  }

  /** Like {@code toString}, but unambiguous: a string is quoted unless it is a plain name. */
  default String literal() {
    // Do not quote twice: the prover already quotes a string that is spelled like a model value.
    return text(string -> string.matches("(\"?)(?!(TRUE|FALSE|-?\\d+)\\1$)[\\w.-]+\\1") ? string
        : '"' + string.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"');
  }

  /** Returns the value with its type, for a message about a wrong type, as in {@code the string "0"}. */
  default String describe() {
    return switch (this) {
      case Str string -> "the string \"" + string.value + '"';
      case Int _ -> "the number " + this;
      case Bool _ -> "the Boolean " + this;
      case Set _ -> "the set " + literal();
      case Seq _ -> "the sequence " + literal();
      case Rec _ -> "the record " + literal();
      case Fun _ -> "the function " + literal();
      case Unserializable _ -> toString();
    };
  }

  private String text(UnaryOperator<String> strings) {
    if (this instanceof Set || this instanceof Seq) {
      List<String> parts = parts().stream().map(part -> part.text(strings)).toList();
      return this instanceof Set ? "{" + String.join(", ", parts) + "}" : "<<" + String.join(", ", parts) + ">>";
    } else if (this instanceof Compound) {
      List<String> parts = asFunction().entrySet().stream().map(entry -> entry.getKey().text(strings)
          + (this instanceof Rec ? " |-> " : " :> ") + entry.getValue().text(strings)).toList();
      return this instanceof Rec ? "[" + String.join(", ", parts) + "]" : "(" + String.join(" @@ ", parts) + ")";
    }
    return this instanceof Str string ? strings.apply(string.value) : toString();
  }

  /** Compares by a total order that is consistent with equals, but has no meaning in TLA+. */
  @Override
  default int compareTo(Value other) {
    return ValueOrder.compare(this, other);
  }
}
