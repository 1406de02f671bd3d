package dev.rollcall.conformance.prove.smt;

import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.trace.Value;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The type of an expression. TLA+ is untyped, so types are derived from the sets that values are taken from. A type
 * prints as the TLA+ set of its values.
 */
public sealed interface Type {
  enum Basic implements Type {
    BOOLEAN("BOOLEAN"), INTEGER("Int"),
    /** A literal string or model value, which is compatible with the sort of any constant set. */
    LITERAL(Logic.STRINGS),
    /** The element type of the empty set. */
    ANY("{}");

    private final String set;

    Basic(String set) {
      this.set = set;
    }

    @Override
    public String toString() {
      return set;
    }
  }

  /** An element of a constant set, or a string; {@code sort} is the name of the set. */
  record Atom(String sort) implements Type {
    @Override
    public String toString() {
      return sort;
    }
  }

  record Tuple(List<Type> parts) implements Type {
    @Override
    public String toString() {
      return parts.size() > 1 ? parts.stream().map(Type::toString).collect(Collectors.joining(" \\X ", "(", ")"))
          : parts.isEmpty() ? "{<<>>}" : "[{1} -> " + parts.get(0) + "]";
    }
  }

  /** A record type. A field is optional if some records of this type lack it. */
  record RecordOf(SortedMap<String, Type> types, List<String> optional) implements Type {
    @Override
    public String toString() {
      return types.entrySet().stream().map(field -> field.getKey() + " : " + field.getValue())
          .collect(Collectors.joining(", ", "[", "]"));
    }
  }

  record Sequence(Type element) implements Type {
    @Override
    public String toString() {
      return "Seq(" + element + ")";
    }
  }

  /** A set type; {@code areFinite} is true if all sets of this type are known to be finite. */
  record SetOf(Type element, boolean areFinite) implements Type {
    public SetOf {
      areFinite |= element.isFinite();
    }

    @Override
    public String toString() {
      return "SUBSET " + element;
    }
  }

  /** A function type; {@code domain} is null unless all functions of this type have the same domain. */
  record Function(Type from, Type to, SetTerm domain) implements Type {
    @Override
    public String toString() {
      return "[" + from + " -> " + to + "]";
    }
  }

  /** The union of the element types of two constant sets. Comparing values of this type merges the two Z3 sorts. */
  record Mixed(Atom first, Atom second) implements Type {
    @Override
    public String toString() {
      return "(" + first + " \\cup " + second + ")";
    }
  }

  /**
   * A type extended with strings or model values, such as {@code Nat \cup {None}}. Other unions are not needed, because
   * TLC cannot compare their values.
   */
  record Union(Type name, Type other) implements Type {
    @Override
    public String toString() {
      return "(" + other + " \\cup " + name + ")";
    }
  }

  /**
   * Returns the type of a TLC value.
   *
   * @param sets the values of the constant sets. If the domain of a record or tuple is one of these sets, the value is
   *     typed as a function. A record or tuple type would fix that set to its configured elements
   * @throws Untranslatable if the value has no supported type
   */
  static Type of(Value value, List<Value.Set> sets) {
    return switch (value) {
      case Value.Int _ -> Basic.INTEGER;
      case Value.Bool _ -> Basic.BOOLEAN;
      case Value.Str _ -> Basic.LITERAL;
      case Value.Set set -> new SetOf(ofAll(set.elements(), sets), true);
      case Value.Seq sequence -> {
        List<Type> parts = sequence.elements().stream().map(part -> of(part, sets)).toList();
        yield parts.stream().distinct().count() == 1 && sets.contains(Value.setOf(value.asFunction().keySet()))
            ? new Sequence(parts.get(0)) : new Tuple(parts);
      }
      case Value.Rec _ when sets.stream()
          .noneMatch(set -> value.asFunction().keySet().stream().allMatch(set::contains)) -> {
        SortedMap<String, Type> types = new TreeMap<>();
        value.asFunction().forEach((name, field) -> types.put(name.toString(), of(field, sets)));
        yield new RecordOf(types, List.of());
      }
      case Value.Unserializable _ -> throw new Untranslatable("uses the value " + value);
      default -> new Function(ofAll(value.asFunction().keySet(), sets), ofAll(value.parts(), sets), null);
    };
  }

  private static Type ofAll(Collection<Value> values, List<Value.Set> sets) {
    return values.stream().map(value -> of(value, sets)).reduce(Basic.ANY, Type::or);
  }

  /** Returns whether this type includes all values of the other type, ignoring the finiteness of sets. */
  default boolean includes(Type other) {
    try {
      return withFiniteSets(false).or(other).equals(withFiniteSets(false));
    } catch (Untranslatable e) {
      return false;
    }
  }

  /** Returns whether the values of this type are strings or model values. */
  default boolean isName() {
    return this == Basic.LITERAL || this instanceof Atom || this instanceof Mixed;
  }

  /** Returns whether this type has finitely many values, assuming that the constant sets are finite. */
  default boolean isFinite() {
    return !contains(part -> part == Basic.INTEGER || part instanceof Sequence);
  }

  /** Returns whether the predicate holds for this type or any of its component types. */
  default boolean contains(Predicate<Type> test) {
    List<Type> parts = this instanceof Tuple tuple ? tuple.parts
        : this instanceof RecordOf record ? List.copyOf(record.types.values())
            : this instanceof Sequence sequence ? List.of(sequence.element)
                : this instanceof SetOf set ? List.of(set.element)
                    : this instanceof Function function ? List.of(function.from, function.to)
                        : this instanceof Union union ? List.of(union.name, union.other) : List.of();
    return test.test(this) || parts.stream().anyMatch(part -> part.contains(test));
  }

  /** Applies a transformation to each component type, innermost first, and then to this type. */
  default Type map(UnaryOperator<Type> change) {
    Type changed = this;
    if (this instanceof Tuple tuple) {
      changed = new Tuple(tuple.parts.stream().map(part -> part.map(change)).toList());
    } else if (this instanceof RecordOf record) {
      SortedMap<String, Type> types = new TreeMap<>(record.types);
      types.replaceAll((name, of) -> of.map(change));
      changed = new RecordOf(types, record.optional);
    } else if (this instanceof Sequence sequence) {
      changed = new Sequence(sequence.element.map(change));
    } else if (this instanceof SetOf set) {
      changed = new SetOf(set.element.map(change), set.areFinite);
    } else if (this instanceof Function function) {
      changed = new Function(function.from.map(change), function.to.map(change), function.domain);
    } else if (this instanceof Union union) {
      changed = new Union(union.name.map(change), union.other.map(change));
    }
    return change.apply(changed);
  }

  /** Returns this type with all function domains erased, because values of one type may have different domains. */
  default Type general() {
    return keepingDomains(domain -> false);
  }

  default Type keepingDomains(Predicate<SetTerm> kept) {
    return map(part -> part instanceof Function function && function.domain != null && !kept.test(function.domain)
        ? isSequence(function) ? new Sequence(function.to) : new Function(function.from, function.to, null)
        : part);
  }

  default Type withFiniteSets(boolean areFinite) {
    return map(part -> part instanceof SetOf set ? new SetOf(set.element, areFinite) : part);
  }

  /** Returns the least type that includes both this type and the other. */
  default Type or(Type other) {
    if (equals(other) || other == Basic.ANY) {
      return this;
    } else if (this == Basic.ANY) {
      return other;
    } else if (isName() && other.isName()) {
      return names(this, other);
    } else if (isName() || other.isName() || this instanceof Union || other instanceof Union) {
      Union mine = asUnion(this);
      Union theirs = asUnion(other);
      return new Union(mine.name.or(theirs.name), mine.other.or(theirs.other));
    } else if (this instanceof SetOf mine && other instanceof SetOf theirs) {
      return new SetOf(mine.element.or(theirs.element), mine.areFinite && theirs.areFinite);
    } else if (this instanceof RecordOf mine && other instanceof RecordOf theirs) {
      return records(mine, theirs);
    }
    return functions(this, other);
  }

  private static Type names(Type a, Type b) {
    if (a instanceof Atom first && b instanceof Atom second) {
      return new Mixed(first, second);
    }
    return a instanceof Mixed || b == Basic.LITERAL ? a : b;
  }

  private static Union asUnion(Type type) {
    return type instanceof Union union ? union
        : type.isName() ? new Union(type, Basic.ANY) : new Union(Basic.ANY, type);
  }

  private static RecordOf records(RecordOf a, RecordOf b) {
    SortedMap<String, Type> types = new TreeMap<>(a.types);
    b.types.forEach((name, type) -> types.merge(name, type, Type::or));
    return new RecordOf(types,
        types.keySet().stream().filter(name -> !a.types.containsKey(name) || !b.types.containsKey(name)
            || a.optional.contains(name) || b.optional.contains(name)).toList());
  }

  /** Returns the least common supertype of two function types. Tuples and sequences count as functions. */
  private static Type functions(Type a, Type b) {
    if (a instanceof Tuple x && b instanceof Tuple y && x.parts.size() == y.parts.size()) {
      return new Tuple(IntStream.range(0, x.parts.size()).mapToObj(i -> x.parts.get(i).or(y.parts.get(i))).toList());
    }
    Function first = asFunction(a);
    Function second = asFunction(b);
    if (first == null || second == null) {
      throw new Untranslatable("mixes values of " + a + " and of " + b);
    }
    boolean isSameDomain = first.domain != null && second.domain != null && first.domain.isSame(second.domain);
    return !isSameDomain && isSequence(a) && isSequence(b) ? new Sequence(first.to.or(second.to))
        : new Function(first.from.or(second.from), first.to.or(second.to), isSameDomain ? first.domain : null);
  }

  private static boolean isSequence(Type type) {
    return type instanceof Function function ? function.domain != null && function.domain.isIndices()
        : type instanceof Tuple || type instanceof Sequence;
  }

  private static Function asFunction(Type type) {
    Type values = type instanceof Tuple tuple ? tuple.parts.stream().reduce(Basic.ANY, Type::or)
        : type instanceof Sequence sequence ? sequence.element : null;
    return type instanceof Function function ? function
        : values == null ? null : new Function(values == Basic.ANY ? Basic.ANY : Basic.INTEGER, values, null);
  }
}
