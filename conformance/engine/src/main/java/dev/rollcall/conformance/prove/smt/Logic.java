package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntSort;
import com.microsoft.z3.Sort;
import dev.rollcall.conformance.prove.smt.Symbols.Name;
import dev.rollcall.conformance.prove.smt.Symbols.Role;
import dev.rollcall.conformance.prove.smt.Term.Atom;
import dev.rollcall.conformance.prove.smt.Term.BoolTerm;
import dev.rollcall.conformance.prove.smt.Term.Choice;
import dev.rollcall.conformance.prove.smt.Term.Element;
import dev.rollcall.conformance.prove.smt.Term.Extent;
import dev.rollcall.conformance.prove.smt.Term.Field;
import dev.rollcall.conformance.prove.smt.Term.FunctionTerm;
import dev.rollcall.conformance.prove.smt.Term.IntTerm;
import dev.rollcall.conformance.prove.smt.Term.NameLiteral;
import dev.rollcall.conformance.prove.smt.Term.RecordTerm;
import dev.rollcall.conformance.prove.smt.Term.Sequence;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Term.Tuple;
import dev.rollcall.conformance.prove.smt.Term.Union;
import dev.rollcall.conformance.prove.smt.Type.Basic;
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

/** Creates symbolic terms of any type, and formulas over them. Not thread-safe. */
public final class Logic extends Connectives {
  /** The sort of strings that are in no constant set. */
  public static final String STRINGS = "STRING";

  public final Symbols symbols = new Symbols(z3);
  public final SetOps sets = new SetOps(this);
  public final SequenceOps sequences = new SequenceOps(this);
  public final Subsets subsets = new Subsets(this);
  public final ArgumentEncoder arguments = new ArgumentEncoder(this);

  private final TermPairs pairs = new TermPairs(this);
  /** Maps overlapping constant sets to the sort that they share. */
  private final Map<String, String> sorts;
  private final Universe universe;
  private final Map<String, Set<String>> literals = new TreeMap<>();
  private final Map<String, Integer> names = new HashMap<>();
  private final List<BoolExpr> facts = new ArrayList<>();
  /** The variables of the quantifiers that enclose the current formula, outermost first. */
  private final List<Expr<?>> bound = new ArrayList<>();
  /** Collects the Z3 variables for the quantified TLA+ variable under construction. Null at all other times. */
  private PendingVariable pending;
  private int mixedUses;

  private record PendingVariable(List<Expr<?>> parts, List<Field> optional) {}

  /**
   * A quantified TLA+ variable.
   *
   * @param parts the Z3 variables that represent it
   * @param isNormal the condition that the parts are in canonical form, so that each TLA+ value has exactly one
   *     representation
   */
  record Variable(Term value, List<Expr<?>> parts, BoolExpr isNormal) {}

  /**
   * @param sorts maps overlapping constant sets to the sort that they share
   * @param universe the elements of each sort for a bounded search; empty if the sorts are unbounded
   */
  public Logic(Context z3, Map<String, String> sorts, Map<String, List<String>> universe) {
    super(z3);
    this.sorts = sorts;
    this.universe = new Universe(symbols, universe);
  }

  public Type.Atom atoms(String set) {
    return new Type.Atom(sorts.getOrDefault(set, set));
  }

  /** Returns whether the constant sets are bounded by a finite universe. */
  boolean isBounded() {
    return universe.isBounded();
  }

  /**
   * Records a construct that lets an unproved property fall back to TLC. These constructs are: the operators
   * {@code :>}, {@code @@} and IsFiniteSet; function, record or tuple constants without an ASSUME; and union types such
   * as "integer or None".
   */
  public void noteMixedUse() {
    mixedUses++;
  }

  public int mixedUses() {
    return mixedUses;
  }

  /** Returns the number of Z3 variables that the enclosing quantifiers bind. */
  public int depth() {
    return bound.size();
  }

  /** Quantifies a formula universally over all values of a type. */
  public BoolExpr all(Type type, Function<Term, BoolExpr> formula) {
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
        // Expands the quantifier, because Z3 finds counterexamples more reliably without quantifiers.
        inner = and(values(part).stream().map(value -> (BoolExpr) general.substitute(part, value).simplify()));
      }
    }
    return inner.equals(yes) || inner.equals(no) || left.isEmpty() ? inner
        : z3.mkForall(left.toArray(Expr[]::new), inner, 1, null, null, null, null);
  }

  /** Returns all values of a Z3 variable in a finite universe, or an empty list if its sort is unbounded. */
  List<Expr<?>> values(Expr<?> part) {
    return !isBounded() ? List.of() : part.isBool() ? List.of(yes, no)
        : part.isInt() ? List.of() : universe.elements(part.getSort());
  }

  /** Binds a variable of this type while the body runs. */
  <T> T binding(Type type, Function<Variable, T> body) {
    PendingVariable mine = new PendingVariable(new ArrayList<>(), new ArrayList<>());
    Term value = pending(mine, () -> named("#" + bound.size(), type, List.of()));
    bound.addAll(mine.parts);
    try {
      return body.apply(new Variable(value, mine.parts, and(mine.optional.stream().map(arguments::normal))));
    } finally {
      bound.subList(bound.size() - mine.parts.size(), bound.size()).clear();
    }
  }

  /**
   * Runs the supplier outside the quantifier under construction, so that the quantifier does not bind new Z3 symbols.
   */
  <T> T outsideQuantifier(Supplier<T> work) {
    return pending(null, work);
  }

  private <T> T pending(PendingVariable variable, Supplier<T> work) {
    PendingVariable outer = pending;
    pending = variable;
    try {
      return work.get();
    } finally {
      pending = outer;
    }
  }

  /** Returns all values of a type, or empty if they cannot be enumerated. */
  public Optional<List<Term>> elements(Type type) {
    return switch (type) {
      case Basic.BOOLEAN -> Optional.of(List.of(new BoolTerm(yes), new BoolTerm(no)));
      case Basic.ANY -> Optional.of(List.of());
      case Basic.LITERAL -> elements(atoms(STRINGS));
      case Type.Atom atom ->
          universe.elements(atom.sort())
              .map(few -> few.stream().<Term>map(value -> new Atom(value, atom.sort())).toList());
      default -> Optional.empty();
    };
  }

  /** Records a fact about an auxiliary term. Proofs assume all such facts. */
  void addFact(BoolExpr fact) {
    facts.add(fact.equals(yes) || bound.isEmpty() ? fact
        : z3.mkForall(bound.toArray(Expr[]::new), fact, 1, null, null, null, null));
  }

  public List<BoolExpr> facts() {
    return List.copyOf(facts);
  }

  /** Runs a computation whose Z3 terms are temporary, and then discards the facts recorded about those terms. */
  public <T> T scoped(Supplier<T> work) {
    int mark = facts.size();
    T result = subsets.scoped(work);
    facts.subList(mark, facts.size()).clear();
    return result;
  }

  /**
   * Returns a new unconstrained term of the type, as a function of the enclosing quantified variables. Its name
   * contains {@code #}, so it cannot clash with a name in the specification.
   */
  public Term any(String name, Type type) {
    return named(name + "#" + names.merge(name, 1, Integer::sum), type, List.copyOf(bound));
  }

  /**
   * Returns a dummy argument for finding a function's result type. Each call returns a new term. If nested bound
   * variables p and q shared a term, an IF on {@code p = q} would simplify to its THEN branch and lose the type of its
   * ELSE branch.
   */
  public Term sample(Type type) {
    return any("sample", type);
  }

  /** Returns an unconstrained value of the type, for a result that TLA+ leaves unspecified. */
  public Term unspecified(Type type) {
    return named("#unspecified", type, List.of());
  }

  /**
   * Narrows a union type by dropping strings and model values, for operators that do not accept them. For example,
   * "integer or None" becomes an integer, which is unspecified if the value is None.
   */
  public Term withoutName(Term term) {
    return term instanceof Union union ? ite(union.hasName(), unspecified(typeOf(union.other())), union.other())
        : term;
  }

  /** Returns the term for a constant or variable of the specification. */
  public Term named(Symbol declared, Type type) {
    return named(Name.of(declared), type, List.of());
  }

  /** Returns the application of the named uninterpreted function to the arguments. */
  public Term named(String name, Type type, List<Expr<?>> args) {
    return named(Name.of(name), type, args);
  }

  private Term named(Name name, Type type, List<Expr<?>> args) {
    if (type == Basic.BOOLEAN) {
      return new BoolTerm((BoolExpr) symbol(name, z3.mkBoolSort(), args));
    } else if (type == Basic.INTEGER) {
      return new IntTerm(symbol(name, z3.mkIntSort(), args));
    } else if (type == Basic.LITERAL) {
      return named(name, atoms(STRINGS), args);
    } else if (type instanceof Type.Atom atom) {
      literals.computeIfAbsent(atom.sort(), key -> new TreeSet<>());
      return new Atom(symbol(name, universe.sort(atom.sort()), args), atom.sort());
    } else if (type instanceof Type.Mixed mixed) {
      throw new Untranslatable.SortsOverlap(mixed.first().sort(), mixed.second().sort());
    } else if (type instanceof Type.Tuple tuple) {
      List<Term> parts = new ArrayList<>();
      for (Type part : tuple.parts()) {
        parts.add(named(name.part(parts.size() + 1), part, args));
      }
      return new Tuple(parts);
    } else if (type instanceof Type.RecordOf record) {
      SortedMap<String, Field> fields = new TreeMap<>();
      record.types().forEach((field, of) -> fields.put(field, new Field(named(name.part(field), of, args),
          record.optional().contains(field)
              ? (BoolExpr) symbol(name.part(field).with(Role.IS_PRESENT), z3.mkBoolSort(), args) : yes)));
      record.optional().forEach(field -> optional(fields.get(field)));
      return new RecordTerm(fields);
    } else if (type instanceof Type.Union types) {
      Union union = new Union((BoolExpr) symbol(name.with(Role.HAS_NAME), z3.mkBoolSort(), args),
          named(name.with(Role.NAME), types.name(), args), named(name.with(Role.OTHER), types.other(), args));
      optional(new Field(union.name(), union.hasName()));
      optional(new Field(union.other(), not(union.hasName())));
      return union;
    } else if (type instanceof Type.SetOf set && set.element() == Basic.ANY) {
      return sets.of(List.of());
    } else if (pending != null && type instanceof Type.SetOf set && set.areFinite()) {
      return subsets.variable(name, set.element());
    } else if (pending != null || type == Basic.ANY) {
      throw new Untranslatable(type == Basic.ANY ? "takes an element of {}" : "quantifies over " + type);
    }
    return collection(name, type, args);
  }

  private void optional(Field part) {
    if (pending != null) {
      pending.optional.add(part);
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
    SetTerm domain = function.domain() != null ? function.domain()
        : (SetTerm) named(name.with(Role.DOMAIN), new Type.SetOf(function.from(), false), args);
    return new FunctionTerm(domain, arg -> named(at, function.to(), arguments.with(args, arg, function.from())));
  }

  <R extends Sort> Expr<R> symbol(Name name, R sort, List<Expr<?>> args) {
    Expr<R> symbol = z3.mkApp(symbols.function(name, args, sort), args.toArray(Expr[]::new));
    if (pending != null) {
      pending.parts.add(symbol);
    }
    return symbol;
  }

  /** Returns the set with the given membership test. A quantifier over the set ranges over the whole element type. */
  public SetTerm set(Type element, boolean isFinite, Function<Term, BoolExpr> contains) {
    return set(element, Extent.of(isFinite), contains,
        formula -> all(element, value -> implies(contains.apply(value), formula.apply(value))));
  }

  /**
   * Creates a symbolic set. A string or model value never equals a value of another type. A membership test with such a
   * type mismatch is therefore false, and does not call {@code contains}.
   */
  SetTerm set(Type element, Extent extent, Function<Term, BoolExpr> contains,
      Function<Function<Term, BoolExpr>, BoolExpr> each) {
    if (element.contains(Type.Union.class::isInstance)) {
      noteMixedUse();
    }
    Function<Term, BoolExpr> ofKind =
        value -> element instanceof Type.Union || value.isName() == element.isName() ? contains.apply(value) : no;
    return new SetTerm(element, extent, value -> value instanceof Union union
        ? choose(union.hasName(), ofKind.apply(union.name()), ofKind.apply(union.other())) : ofKind.apply(value), each,
        name -> {
          Term value = any(name, element);
          return new Element(value, contains.apply(value));
        });
  }

  /** Converts a string or model value to an expression of the type's Z3 sort. */
  Expr<?> atom(Term name, Type type) {
    if (type instanceof Type.Mixed mixed) {
      throw new Untranslatable.SortsOverlap(mixed.first().sort(), mixed.second().sort());
    }
    return atom(name, (type instanceof Type.Atom atom ? atom : atoms(STRINGS)).sort());
  }

  Expr<?> atom(Term term, String sort) {
    if (term instanceof Atom atom) {
      if (!atom.sort().equals(sort)) {
        throw new Untranslatable.SortsOverlap(atom.sort(), sort);
      }
      return atom.value();
    } else if (term instanceof NameLiteral literal) {
      literals.computeIfAbsent(sort, key -> new TreeSet<>()).add(literal.name());
      return universe.element(literal.name(), sort);
    }
    Choice choice = (Choice) term;
    return ite(choice.condition(), atom(choice.yes(), sort), atom(choice.no(), sort));
  }

  /** Returns a formula stating that the literal strings and model values of each sort are distinct. */
  public BoolExpr distinctLiterals() {
    return and(literals.entrySet().stream().filter(entry -> entry.getValue().size() > 1).map(entry -> z3.mkDistinct(
        entry.getValue().stream().map(literal -> atom(new NameLiteral(literal),
            entry.getKey())).toArray(Expr[]::new))));
  }

  /** Returns the literal strings and model values translated so far, by sort. */
  public Map<String, List<String>> literals() {
    Map<String, List<String>> all = new TreeMap<>();
    literals.forEach((sort, names) -> all.put(sort, List.copyOf(names)));
    return all;
  }

  public Stream<Atom> literals(String sort) {
    return List.copyOf(literals.getOrDefault(sort, Set.of())).stream()
        .map(literal -> new Atom(atom(new NameLiteral(literal), sort), sort));
  }

  public Type typeOf(Term term) {
    return switch (term) {
      case BoolTerm _ -> Basic.BOOLEAN;
      case IntTerm _ -> Basic.INTEGER;
      case Atom atom -> new Type.Atom(atom.sort());
      case Tuple tuple -> new Type.Tuple(tuple.parts().stream().map(this::typeOf).toList());
      case RecordTerm record -> {
        SortedMap<String, Type> types = new TreeMap<>();
        record.fields().forEach((name, field) -> types.put(name, typeOf(field.value())));
        yield new Type.RecordOf(types, record.fields().entrySet().stream()
            .filter(entry -> !entry.getValue().present().equals(yes)).map(Map.Entry::getKey).toList());
      }
      case Sequence sequence -> new Type.Sequence(sequence.element());
      case SetTerm set -> new Type.SetOf(set.element(), set.isFinite());
      case Union union -> new Type.Union(typeOf(union.name()), typeOf(union.other()));
      case FunctionTerm function -> {
        Type from = function.domain().element();
        yield new Type.Function(from, from == Basic.ANY ? Basic.ANY
            : typeOf(function.at().apply(sample(from))), function.domain());
      }
      default -> Basic.LITERAL;
    };
  }

  /** Returns a formula that is true if the term has the given type. */
  public BoolExpr hasType(Term term, Type type) {
    if (term instanceof FunctionTerm function && type instanceof Type.Function of) {
      return and(of.domain() == null ? yes : equal(function.domain(), of.domain()),
          of.from().includes(function.domain().element()) ? yes : no,
          function.domain().each().apply(arg -> hasType(function.at().apply(arg), of.to())));
    }
    return type.includes(typeOf(term)) ? yes : no;
  }

  public Expr<IntSort> number(Term term) {
    if (withoutName(term) instanceof IntTerm number) {
      return number.value();
    }
    throw unexpected(term, "a number");
  }

  public Untranslatable unexpected(Term term, String expected) {
    return new Untranslatable("uses a value of " + typeOf(term) + " as " + expected);
  }

  /** Returns the number of distinct values that satisfy the condition. */
  Expr<IntSort> count(List<Term> values, Function<Term, BoolExpr> condition) {
    return count(IntStream.range(0, values.size()).mapToObj(i -> and(condition.apply(values.get(i)),
        and(values.stream().limit(i).map(earlier -> not(equal(earlier, values.get(i))))))));
  }

  /** Converts a term to a tagged union of "string or model value" and "other value". The unused alternative is null. */
  Union union(Term term) {
    return term instanceof Union union ? union : term.isName() ? new Union(yes, term, null) : new Union(no, null, term);
  }

  public Term ite(BoolExpr condition, Term then, Term otherwise) {
    return pairs.ite(condition, then, otherwise);
  }

  public BoolExpr equal(Term a, Term b) {
    return pairs.equal(a, b);
  }
}
