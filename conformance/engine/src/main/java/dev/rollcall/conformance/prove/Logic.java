package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntSort;
import com.microsoft.z3.Sort;
import dev.rollcall.conformance.prove.Symbols.Name;
import dev.rollcall.conformance.prove.Symbols.Role;
import dev.rollcall.conformance.prove.Term.Atom;
import dev.rollcall.conformance.prove.Term.Choice;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.prove.Term.Element;
import dev.rollcall.conformance.prove.Term.Extent;
import dev.rollcall.conformance.prove.Term.Field;
import dev.rollcall.conformance.prove.Term.Fields;
import dev.rollcall.conformance.prove.Term.Mapping;
import dev.rollcall.conformance.prove.Term.Sequence;
import dev.rollcall.conformance.prove.Term.Truth;
import dev.rollcall.conformance.prove.Term.Tuple;
import dev.rollcall.conformance.prove.Term.Union;
import dev.rollcall.conformance.prove.Term.Whole;
import dev.rollcall.conformance.prove.Term.Word;
import dev.rollcall.conformance.prove.Type.Basic;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formulas about terms, and new terms of any type. Not thread-safe. */
final class Logic extends Connectives {
  /** The sort of strings that are in no constant set. */
  static final String STRINGS = "STRING";

  final Symbols symbols = new Symbols(z3);
  final Sets sets = new Sets(this);
  final Sequences sequences = new Sequences(this);
  final Subsets subsets = new Subsets(this);
  final Arguments arguments = new Arguments(this);

  private final TermPairs pairs = new TermPairs(this);
  /** Constant sets that have elements in common share a sort. */
  private final Map<String, String> sorts;
  private final Universe universe;
  private final Map<String, Set<String>> words = new TreeMap<>();
  private final Map<String, Integer> names = new HashMap<>();
  private final List<BoolExpr> known = new ArrayList<>();
  /** The variables of the quantifiers around the present formula, outermost first. */
  private final List<Expr<?>> bound = new ArrayList<>();
  /** The variable that is being made; null while none is. */
  private Ranging ranging;
  private int mixedUses;

  private record Ranging(List<Expr<?>> parts, List<Field> optional) {}

  /**
   * The variable of a quantifier.
   *
   * @param parts the variables of Z3 that it is made of
   * @param isNormal true of one choice of the parts for each value
   */
  record Variable(Term value, List<Expr<?>> parts, BoolExpr isNormal) {}

  /**
   * @param sorts constant sets with a set that has elements in common with them
   * @param universe of each sort all elements; empty if there may be any number
   */
  Logic(Context z3, Map<String, String> sorts, Map<String, List<String>> universe) {
    super(z3);
    this.sorts = sorts;
    this.universe = new Universe(symbols, universe);
  }

  Type.Atom atoms(String set) {
    return new Type.Atom(sorts.getOrDefault(set, set));
  }

  /** Returns whether the constant sets have few elements. */
  boolean isSmall() {
    return universe.isSmall();
  }

  /**
   * Notes a construct that makes a property optional: {@code :>}, {@code @@}, IsFiniteSet, a structured constant
   * without an ASSUME, or values of different forms together, such as a number and None.
   */
  void noteMixedUse() {
    mixedUses++;
  }

  int mixedUses() {
    return mixedUses;
  }

  /** Returns a number that is greater within a quantifier than around it. */
  int depth() {
    return bound.size();
  }

  /** Says that a formula is true of every value of a type. */
  BoolExpr all(Type type, Function<Term, BoolExpr> formula) {
    return type == Basic.ANY ? yes : binding(type, variable -> all(variable, formula.apply(variable.value)));
  }

  BoolExpr all(Variable variable, BoolExpr formula) {
    BoolExpr inner = implies(variable.isNormal, formula);
    List<Expr<?>> left = new ArrayList<>();
    for (Expr<?> part : variable.parts) {
      BoolExpr general = inner;
      if (values(part).isEmpty()) {
        left.add(part);
      } else {
        // Without quantifiers, Z3 finds a counterexample.
        inner = and(values(part).stream().map(value -> (BoolExpr) general.substitute(part, value).simplify()));
      }
    }
    return inner.equals(yes) || inner.equals(no) || left.isEmpty() ? inner
        : z3.mkForall(left.toArray(Expr[]::new), inner, 1, null, null, null, null);
  }

  /** Returns all values of a variable of Z3 where the constant sets are small; none if there are many. */
  List<Expr<?>> values(Expr<?> part) {
    return !isSmall() ? List.of() : part.isBool() ? List.of(yes, no)
        : part.isInt() ? List.of() : universe.elements(part.getSort());
  }

  /** Binds a variable of this type while the body runs. */
  <T> T binding(Type type, Function<Variable, T> body) {
    Ranging mine = new Ranging(new ArrayList<>(), new ArrayList<>());
    Term value = ranging(mine, () -> named("#" + bound.size(), type, List.of()));
    bound.addAll(mine.parts);
    try {
      return body.apply(new Variable(value, mine.parts, and(mine.optional.stream().map(arguments::normal))));
    } finally {
      bound.subList(bound.size() - mine.parts.size(), bound.size()).clear();
    }
  }

  /** Makes terms that are not parts of the variable that is being made. */
  <T> T outsideQuantifier(Supplier<T> work) {
    return ranging(null, work);
  }

  private <T> T ranging(Ranging variable, Supplier<T> work) {
    Ranging outer = ranging;
    ranging = variable;
    try {
      return work.get();
    } finally {
      ranging = outer;
    }
  }

  /** All values of a type, if there are few. */
  Optional<List<Term>> elements(Type type) {
    if (type == Basic.BOOLEAN) {
      return Optional.of(List.of(new Truth(yes), new Truth(no)));
    } else if (type == Basic.ANY) {
      return Optional.of(List.of());
    } else if (type == Basic.WORD) {
      return elements(atoms(STRINGS));
    }
    return type instanceof Type.Atom atom ? universe.elements(atom.sort())
        .map(few -> few.stream().<Term>map(value -> new Atom(value, atom.sort())).toList()) : Optional.empty();
  }

  /** Remembers a fact about a term that was made here; proofs take it for granted. */
  void know(BoolExpr fact) {
    known.add(fact.equals(yes) || bound.isEmpty() ? fact
        : z3.mkForall(bound.toArray(Expr[]::new), fact, 1, null, null, null, null));
  }

  List<BoolExpr> known() {
    return List.copyOf(known);
  }

  /** Does work whose terms are dropped afterwards, and forgets the facts about them. */
  <T> T trial(Supplier<T> work) {
    int facts = known.size();
    T result = subsets.trial(work);
    known.subList(facts, known.size()).clear();
    return result;
  }

  // Terms that may have any value.

  /**
   * Returns a new term that may have any value of this type, and a different one for each value of the variables that
   * are bound here. Its name has a sign that no name of a spec has.
   */
  Term any(String name, Type type) {
    return named(name + "#" + names.merge(name, 1, Integer::sum), type, List.copyOf(bound));
  }

  /**
   * Returns a term to which a function is applied to learn the type of its result. Each is new: {@code p = q} must not
   * simplify to TRUE for the samples of two nested binders, or a branch and its type would be lost.
   */
  Term sample(Type type) {
    return any("sample", type);
  }

  /** Returns a value of which nothing is known but its type, for what TLA+ leaves unspecified. */
  Term unspecified(Type type) {
    return named("#unspecified", type, List.of());
  }

  /** Returns the value for an operator that takes no names. Where it is a name, nothing is known of the result. */
  Term withoutName(Term term) {
    return term instanceof Union union ? either(union.hasName(), unspecified(typeOf(union.other())), union.other())
        : term;
  }

  /** Returns a constant or a variable of the spec. */
  Term named(Symbol declared, Type type) {
    return named(Name.of(declared), type, List.of());
  }

  /** Returns the term of this name, which is the same for the same arguments. */
  Term named(String name, Type type, List<Expr<?>> args) {
    return named(Name.of(name), type, args);
  }

  private Term named(Name name, Type type, List<Expr<?>> args) {
    if (type == Basic.BOOLEAN) {
      return new Truth((BoolExpr) symbol(name, z3.mkBoolSort(), args));
    } else if (type == Basic.INTEGER) {
      return new Whole(symbol(name, z3.mkIntSort(), args));
    } else if (type == Basic.WORD) {
      return named(name, atoms(STRINGS), args);
    } else if (type instanceof Type.Atom atom) {
      words.computeIfAbsent(atom.sort(), key -> new TreeSet<>());
      return new Atom(symbol(name, universe.sort(atom.sort()), args), atom.sort());
    } else if (type instanceof Type.Mixed mixed) {
      throw new Untranslatable.SortsMeet(mixed.first().sort(), mixed.second().sort());
    } else if (type instanceof Type.Tuple tuple) {
      List<Term> parts = new ArrayList<>();
      for (Type part : tuple.parts()) {
        parts.add(named(name.part(parts.size() + 1), part, args));
      }
      return new Tuple(parts);
    } else if (type instanceof Type.Fields record) {
      SortedMap<String, Field> fields = new TreeMap<>();
      record.types().forEach((field, of) -> fields.put(field, new Field(named(name.part(field), of, args),
          record.optional().contains(field)
              ? (BoolExpr) symbol(name.part(field).with(Role.IS_PRESENT), z3.mkBoolSort(), args) : yes)));
      record.optional().forEach(field -> optional(fields.get(field)));
      return new Fields(fields);
    } else if (type instanceof Type.Union types) {
      Union union = new Union((BoolExpr) symbol(name.with(Role.HAS_NAME), z3.mkBoolSort(), args),
          named(name.with(Role.NAME), types.name(), args), named(name.with(Role.OTHER), types.other(), args));
      optional(new Field(union.name(), union.hasName()));
      optional(new Field(union.other(), not(union.hasName())));
      return union;
    } else if (type instanceof Type.SetOf set && set.element() == Basic.ANY) {
      return sets.of(List.of());
    } else if (ranging != null && type instanceof Type.SetOf set && set.areFinite()) {
      return subsets.variable(name, set.element());
    } else if (ranging != null || type == Basic.ANY) {
      throw new Untranslatable(type == Basic.ANY ? "takes an element of {}" : "quantifies over " + type);
    }
    return collection(name, type, args);
  }

  private void optional(Field part) {
    if (ranging != null) {
      ranging.optional.add(part);
    }
  }

  private Term collection(Name name, Type type, List<Expr<?>> args) {
    Name at = name.with(Role.AT);
    if (type instanceof Type.Sequence sequence) {
      return new Sequence(
          sequence.element() == Basic.ANY ? z3.mkInt(0)
              : atLeastZero(symbol(name.with(Role.LENGTH), z3.mkIntSort(), args)),
          sequence.element(), index -> named(at, sequence.element(), arguments.with(args, index, Basic.INTEGER)));
    } else if (type instanceof Type.SetOf set) {
      return set(set.element(), set.areFinite(), element -> {
        BoolExpr fits = arguments.fits(element, set.element());
        return fits.equals(no) ? no
            : and(fits, (BoolExpr) symbol(at, z3.mkBoolSort(), arguments.with(args, element, set.element())));
      });
    }
    Type.Function function = (Type.Function) type;
    Container domain = function.domain() != null ? function.domain()
        : (Container) named(name.with(Role.DOMAIN), new Type.SetOf(function.from(), false), args);
    return new Mapping(domain, arg -> named(at, function.to(), arguments.with(args, arg, function.from())));
  }

  <R extends Sort> Expr<R> symbol(Name name, R sort, List<Expr<?>> args) {
    Expr<R> symbol = z3.mkApp(symbols.function(name, args, sort), args.toArray(Expr[]::new));
    if (ranging != null) {
      ranging.parts.add(symbol);
    }
    return symbol;
  }

  /** Returns a set of these elements. A quantifier over it ranges over its whole type. */
  Container set(Type element, boolean isFinite, Function<Term, BoolExpr> contains) {
    return set(element, Extent.of(isFinite), contains,
        formula -> all(element, value -> implies(contains.apply(value), formula.apply(value))));
  }

  /** @param contains is asked only about names if the elements are names, and about none if none is */
  Container set(Type element, Extent extent, Function<Term, BoolExpr> contains,
      Function<Function<Term, BoolExpr>, BoolExpr> each) {
    if (element.contains(Type.Union.class::isInstance)) {
      noteMixedUse();
    }
    Function<Term, BoolExpr> ofKind =
        value -> element instanceof Type.Union || value.isName() == element.isName() ? contains.apply(value) : no;
    return new Container(element, extent, value -> value instanceof Union union
        ? choose(union.hasName(), ofKind.apply(union.name()), ofKind.apply(union.other())) : ofKind.apply(value), each,
        name -> {
          Term value = any(name, element);
          return new Element(value, contains.apply(value));
        });
  }

  /** Returns a name as an element of the sort of a type of names. */
  Expr<?> atom(Term name, Type type) {
    if (type instanceof Type.Mixed mixed) {
      throw new Untranslatable.SortsMeet(mixed.first().sort(), mixed.second().sort());
    }
    return atom(name, (type instanceof Type.Atom atom ? atom : atoms(STRINGS)).sort());
  }

  Expr<?> atom(Term term, String sort) {
    if (term instanceof Atom atom) {
      if (!atom.sort().equals(sort)) {
        throw new Untranslatable.SortsMeet(atom.sort(), sort);
      }
      return atom.value();
    } else if (term instanceof Word word) {
      words.computeIfAbsent(sort, key -> new TreeSet<>()).add(word.name());
      return universe.element(word.name(), sort);
    }
    Choice choice = (Choice) term;
    return either(choice.condition(), atom(choice.yes(), sort), atom(choice.no(), sort));
  }

  /** Returns that the words met so far are different, in each sort. */
  BoolExpr wordsDiffer() {
    return and(words.entrySet().stream().filter(entry -> entry.getValue().size() > 1).map(entry -> z3.mkDistinct(
        entry.getValue().stream().map(word -> atom(new Word(word), entry.getKey())).toArray(Expr[]::new))));
  }

  /** The words met so far, by sort. */
  Map<String, List<String>> words() {
    Map<String, List<String>> all = new TreeMap<>();
    words.forEach((sort, names) -> all.put(sort, List.copyOf(names)));
    return all;
  }

  /** The words met so far in the sort of this set. */
  Stream<Atom> words(String sort) {
    return List.copyOf(words.getOrDefault(sort, Set.of())).stream()
        .map(word -> new Atom(atom(new Word(word), sort), sort));
  }

  // Terms of all kinds.

  Type typeOf(Term term) {
    if (term instanceof Truth) {
      return Basic.BOOLEAN;
    } else if (term instanceof Whole) {
      return Basic.INTEGER;
    } else if (term instanceof Atom atom) {
      return new Type.Atom(atom.sort());
    } else if (term instanceof Tuple tuple) {
      return new Type.Tuple(tuple.parts().stream().map(this::typeOf).toList());
    } else if (term instanceof Fields record) {
      SortedMap<String, Type> types = new TreeMap<>();
      record.fields().forEach((name, field) -> types.put(name, typeOf(field.value())));
      return new Type.Fields(types, record.fields().entrySet().stream()
          .filter(entry -> !entry.getValue().present().equals(yes)).map(Map.Entry::getKey).toList());
    } else if (term instanceof Sequence sequence) {
      return new Type.Sequence(sequence.element());
    } else if (term instanceof Container set) {
      return new Type.SetOf(set.element(), set.isFinite());
    } else if (term instanceof Union union) {
      return new Type.Union(typeOf(union.name()), typeOf(union.other()));
    } else if (term instanceof Mapping function) {
      Type from = function.domain().element();
      return new Type.Function(from, from == Basic.ANY ? Basic.ANY
          : typeOf(function.at().apply(sample(from))), function.domain());
    }
    return Basic.WORD;
  }

  /** Returns that a value is of this type. */
  BoolExpr hasType(Term term, Type type) {
    if (term instanceof Mapping function && type instanceof Type.Function of) {
      return and(of.domain() == null ? yes : equal(function.domain(), of.domain()),
          of.from().includes(function.domain().element()) ? yes : no,
          function.domain().each().apply(arg -> hasType(function.at().apply(arg), of.to())));
    }
    return type.includes(typeOf(term)) ? yes : no;
  }

  Expr<IntSort> number(Term term) {
    if (withoutName(term) instanceof Whole number) {
      return number.value();
    }
    throw unexpected(term, "a number");
  }

  Untranslatable unexpected(Term term, String expected) {
    return new Untranslatable("uses a value of " + typeOf(term) + " as " + expected);
  }

  /** Returns of how many of the values the condition is true. One that occurs twice counts once. */
  Expr<IntSort> count(List<Term> values, Function<Term, BoolExpr> condition) {
    return count(IntStream.range(0, values.size()).mapToObj(i -> and(condition.apply(values.get(i)),
        and(values.stream().limit(i).map(earlier -> not(equal(earlier, values.get(i))))))));
  }

  /** Returns any value as a union, with null for the kind that it never has. */
  Union union(Term term) {
    return term instanceof Union union ? union : term.isName() ? new Union(yes, term, null) : new Union(no, null, term);
  }

  Term either(BoolExpr condition, Term then, Term otherwise) {
    return pairs.either(condition, then, otherwise);
  }

  BoolExpr equal(Term a, Term b) {
    return pairs.equal(a, b);
  }
}
