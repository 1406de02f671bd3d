package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.EnumSort;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntSort;
import com.microsoft.z3.Sort;
import dev.rollcall.conformance.prove.Term.Atom;
import dev.rollcall.conformance.prove.Term.Choice;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.prove.Term.Element;
import dev.rollcall.conformance.prove.Term.Field;
import dev.rollcall.conformance.prove.Term.Fields;
import dev.rollcall.conformance.prove.Term.Mapping;
import dev.rollcall.conformance.prove.Term.Sequence;
import dev.rollcall.conformance.prove.Term.Truth;
import dev.rollcall.conformance.prove.Term.Tuple;
import dev.rollcall.conformance.prove.Term.Whole;
import dev.rollcall.conformance.prove.Term.Word;
import dev.rollcall.conformance.prove.Type.Basic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formulas about terms, and new terms of any type. Not thread-safe. */
final class Logic extends Connectives {
  /** The sort of strings that are in no constant set. */
  static final String STRINGS = "STRING";
  /** The value of a field that a record lacks. */
  private static final String NOTHING = "#nothing";

  /** Constant sets that have elements in common share a sort. */
  private final Map<String, String> sorts;
  private final Universe universe;
  private final Map<String, Set<String>> words = new TreeMap<>();
  private final Map<String, Integer> names = new HashMap<>();
  private final List<BoolExpr> known = new ArrayList<>();
  /** The variables of the quantifiers around the present formula, outermost first. */
  private final List<Expr<?>> bound = new ArrayList<>();
  /** The variables of the quantifier that is being made; null while none is. */
  private List<Expr<?>> ranging;
  /** Fields that records may lack over which quantifiers range, by the variable that says whether they do. */
  private final Map<Expr<?>, Field> rangingFields = new HashMap<>();

  /**
   * @param sorts constant sets with a set that has elements in common with them
   * @param universe of each sort all elements; empty if there may be any number
   */
  Logic(Context z3, Map<String, String> sorts, Map<String, List<String>> universe) {
    super(z3);
    this.sorts = sorts;
    this.universe = new Universe(z3, universe);
  }

  Type.Atom atoms(String set) {
    return new Type.Atom(sorts.getOrDefault(set, set));
  }

  /** Says that a formula is true of every value of a type. */
  BoolExpr all(Type type, Function<Term, BoolExpr> formula) {
    if (type == Basic.ANY) {
      return yes;
    }
    List<Expr<?>> outer = ranging;
    List<Expr<?>> mine = new ArrayList<>();
    ranging = mine;
    Term value;
    try {
      value = named("#" + bound.size(), type, List.of());
    } finally {
      ranging = outer;
    }
    bound.addAll(mine);
    BoolExpr inner;
    try {
      inner = implies(missingAreNothing(mine), formula.apply(value));
    } finally {
      bound.subList(bound.size() - mine.size(), bound.size()).clear();
    }
    for (Expr<?> variable : mine) {
      inner = ofEach(variable, inner);
    }
    Expr<?>[] left = mine.stream().filter(variable -> !(variable.getSort() instanceof EnumSort)).toArray(Expr[]::new);
    return inner.equals(yes) || inner.equals(no) || left.length == 0 ? inner
        : z3.mkForall(left, inner, 1, null, null, null, null);
  }

  /** Of a record that is ranged over, what is missing has one value: so Z3 sees its parts as they are. */
  private BoolExpr missingAreNothing(List<Expr<?>> variables) {
    return and(variables.stream().filter(rangingFields::containsKey).map(rangingFields::get)
        .map(field -> or(field.present(), equal(field.value(), named(NOTHING, typeOf(field.value()), List.of())))));
  }

  /** Says a formula about each value if there are few: without quantifiers, Z3 finds a counterexample. */
  private BoolExpr ofEach(Expr<?> variable, BoolExpr formula) {
    return variable.getSort() instanceof EnumSort<?> sort ? and(Stream.of(sort.getConsts())
        .map(value -> (BoolExpr) formula.substitute(variable, value).simplify())) : formula;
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

  // Terms that may have any value.

  /**
   * Returns a new term that may have any value of this type, and a different one for each value of the variables that are
   * bound here. Its name has a sign that no name of a spec has.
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

  /** Returns the term of this name, which is the same for the same arguments. */
  Term named(String name, Type type, List<Expr<?>> args) {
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
        parts.add(named(name + "." + (parts.size() + 1), part, args));
      }
      return new Tuple(parts);
    } else if (type instanceof Type.Fields record) {
      SortedMap<String, Field> fields = new TreeMap<>();
      record.types().forEach((field, of) -> fields.put(field, new Field(named(name + "." + field, of, args),
          record.optional().contains(field) ? (BoolExpr) symbol(name + "." + field + "?", z3.mkBoolSort(), args)
              : yes)));
      if (ranging != null) {
        record.optional().forEach(field -> rangingFields.put(fields.get(field).present(), fields.get(field)));
      }
      return new Fields(fields);
    } else if (ranging == null && type instanceof Type.Sequence sequence) {
      Expr<IntSort> length = symbol(name + ".length", z3.mkIntSort(), args);
      return new Sequence(number(either(z3.mkGe(length, z3.mkInt(0)), length, z3.mkInt(0))), sequence.element(),
          index -> named(name, sequence.element(), with(args, index, Basic.INTEGER)));
    } else if (ranging != null || type == Basic.ANY) {
      throw new Untranslatable("ranges over sets or functions");
    } else if (type instanceof Type.SetOf set) {
      return set(set.element(), element -> {
        BoolExpr hasFields = hasFieldsOf(set.element(), element);
        return hasFields.equals(no) ? no
            : and(hasFields, (BoolExpr) symbol(name, z3.mkBoolSort(), with(args, element, set.element())));
      });
    }
    Type.Function function = (Type.Function) type;
    Container domain = function.domain() != null ? function.domain()
        : (Container) named(name + "#domain", new Type.SetOf(function.from()), args);
    return new Mapping(domain, arg -> named(name, function.to(), with(args, arg, function.from())));
  }

  private <R extends Sort> Expr<R> symbol(String name, R sort, List<Expr<?>> args) {
    Expr<R> symbol = z3.mkApp(z3.mkFuncDecl(name, args.stream().map(Expr::getSort).toArray(Sort[]::new), sort),
        args.toArray(Expr[]::new));
    if (ranging != null) {
      ranging.add(symbol);
    }
    return symbol;
  }

  private List<Expr<?>> with(List<Expr<?>> args, Term arg, Type type) {
    List<Expr<?>> all = new ArrayList<>(args);
    addParts(arg, type, all);
    return all;
  }

  /** Returns a set of these elements. A quantifier over it ranges over its whole type. */
  Container set(Type element, Function<Term, BoolExpr> contains) {
    return set(element, contains,
        formula -> all(element, value -> implies(contains.apply(value), formula.apply(value))));
  }

  Container set(Type element, Function<Term, BoolExpr> contains, Function<Function<Term, BoolExpr>, BoolExpr> each) {
    return new Container(element, contains, each, name -> {
      Term value = any(name, element);
      return new Element(value, contains.apply(value));
    });
  }

  /** Returns that records have only fields of this type, and all that it needs: {@link #addParts} looks at no others. */
  private BoolExpr hasFieldsOf(Type type, Term term) {
    if (term instanceof Tuple tuple && type instanceof Type.Tuple types
        && tuple.parts().size() == types.parts().size()) {
      return and(IntStream.range(0, types.parts().size())
          .mapToObj(i -> hasFieldsOf(types.parts().get(i), tuple.parts().get(i))));
    }
    if (!(term instanceof Fields record && type instanceof Type.Fields types)) {
      return yes;
    }
    return and(Stream.concat(
        types.types().keySet().stream().filter(name -> !types.optional().contains(name))
            .map(name -> record.fields().containsKey(name) ? record.fields().get(name).present() : no),
        record.fields().entrySet().stream().map(entry -> {
          Type of = types.types().get(entry.getKey());
          return of == null ? not(entry.getValue().present())
              : implies(entry.getValue().present(), hasFieldsOf(of, entry.getValue().value()));
        })));
  }

  /** Takes a value apart into what Z3's functions take. */
  private void addParts(Term term, Type type, List<Expr<?>> parts) {
    if (term instanceof Truth truth) {
      parts.add(truth.value());
    } else if (term instanceof Whole number) {
      parts.add(number.value());
    } else if (type == Basic.WORD || type instanceof Type.Atom) {
      parts.add(atom(term, type instanceof Type.Atom atom ? atom.sort() : atoms(STRINGS).sort()));
    } else if (term instanceof Tuple tuple && type instanceof Type.Tuple types
        && tuple.parts().size() == types.parts().size()) {
      for (int i = 0; i < types.parts().size(); i++) {
        addParts(tuple.parts().get(i), types.parts().get(i), parts);
      }
    } else if (term instanceof Fields record && type instanceof Type.Fields types) {
      types.types().forEach((name, of) -> {
        Field field = record.fields().get(name);
        Term nothing = types.optional().contains(name) ? named(NOTHING, of, List.of()) : null;
        if (nothing != null) {
          parts.add(field == null ? no : field.present());
        }
        addParts(
            field == null ? nothing : nothing == null || rangingFields.containsKey(field.present()) ? field.value()
                : either(field.present(), field.value(), nothing),
            of, parts);
      });
    } else {
      throw new Untranslatable("has sets or functions as elements or arguments");
    }
  }

  private Expr<?> atom(Term term, String sort) {
    if (term instanceof Atom atom) {
      if (!atom.sort().equals(sort)) {
        throw new Untranslatable.SortsMeet(atom.sort(), sort);
      }
      return atom.value();
    } else if (term instanceof Word word) {
      words.computeIfAbsent(sort, key -> new TreeSet<>()).add(word.name());
      return universe.element(word.name(), sort);
    } else if (term instanceof Choice choice) {
      return either(choice.condition(), atom(choice.yes(), sort), atom(choice.no(), sort));
    }
    throw new Untranslatable("compares values of different kinds");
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
      return new Type.SetOf(set.element());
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
      return and(of.domain() == null || of.domain() == function.domain() ? yes : equal(function.domain(), of.domain()),
          isPartOf(function.domain().element(), of.from()) ? yes : no,
          function.domain().each().apply(arg -> hasType(function.at().apply(arg), of.to())));
    }
    return isPartOf(typeOf(term), type) ? yes : no;
  }

  private static boolean isPartOf(Type type, Type of) {
    try {
      return type.or(of).equals(of);
    } catch (Untranslatable e) {
      return false;
    }
  }

  Term either(BoolExpr condition, Term then, Term otherwise) {
    if (condition.equals(yes) || then.equals(otherwise)) {
      return then;
    } else if (condition.equals(no)) {
      return otherwise;
    } else if (then instanceof Truth a && otherwise instanceof Truth b) {
      return new Truth(and(implies(condition, a.value()), or(condition, b.value())));
    } else if (then instanceof Whole a && otherwise instanceof Whole b) {
      return new Whole(number(either(condition, a.value(), b.value())));
    } else if (then instanceof Atom a) {
      return new Atom(either(condition, a.value(), atom(otherwise, a.sort())), a.sort());
    } else if (otherwise instanceof Atom b) {
      return new Atom(either(condition, atom(then, b.sort()), b.value()), b.sort());
    } else if (then instanceof Tuple a && otherwise instanceof Tuple b && a.parts().size() == b.parts().size()) {
      return new Tuple(paired(a, b, (x, y) -> either(condition, x, y)).toList());
    } else if (then instanceof Sequence || otherwise instanceof Sequence) {
      Sequence a = sequence(then);
      Sequence b = sequence(otherwise);
      return new Sequence(number(either(condition, a.length(), b.length())), a.element().or(b.element()),
          index -> either(condition, a.at().apply(index), b.at().apply(index)));
    } else if (then instanceof Fields a && otherwise instanceof Fields b) {
      return eitherRecord(condition, a, b);
    } else if (then instanceof Container a && otherwise instanceof Container b) {
      return set(a.element().or(b.element()), element -> and(implies(condition, a.contains().apply(element)),
          or(condition, b.contains().apply(element))));
    } else if (then instanceof Mapping a && otherwise instanceof Mapping b) {
      return new Mapping(a.domain() == b.domain() ? a.domain() : (Container) either(condition, a.domain(), b.domain()),
          arg -> either(condition, a.at().apply(arg), b.at().apply(arg)));
    } else if (typeOf(then) == Basic.WORD && typeOf(otherwise) == Basic.WORD) {
      return new Choice(condition, then, otherwise);
    }
    throw new Untranslatable("has values of different kinds");
  }

  private Fields eitherRecord(BoolExpr condition, Fields a, Fields b) {
    SortedMap<String, Field> fields = new TreeMap<>();
    a.fields().forEach((name, field) -> fields.put(name, new Field(field.value(), and(condition, field.present()))));
    b.fields()
        .forEach((name, field) -> fields.merge(name, new Field(field.value(), and(not(condition), field.present())),
            (mine, theirs) -> new Field(either(condition, mine.value(), theirs.value()),
                and(implies(condition, a.fields().get(name).present()), or(condition, field.present())))));
    return new Fields(fields);
  }

  private static <T> Stream<T> paired(Tuple a, Tuple b, BiFunction<Term, Term, T> pair) {
    return IntStream.range(0, a.parts().size()).mapToObj(i -> pair.apply(a.parts().get(i), b.parts().get(i)));
  }

  BoolExpr equal(Term a, Term b) {
    if (a.equals(b)) {
      return yes;
    } else if (a instanceof Truth x && b instanceof Truth y) {
      return same(x.value(), y.value());
    } else if (a instanceof Whole x && b instanceof Whole y) {
      return equal(x.value(), y.value());
    } else if (a instanceof Atom x) {
      return equal(x.value(), atom(b, x.sort()));
    } else if (b instanceof Atom y) {
      return equal(atom(a, y.sort()), y.value());
    } else if (a instanceof Word && b instanceof Word) {
      return no;
    } else if (a instanceof Choice choice) {
      return and(implies(choice.condition(), equal(choice.yes(), b)), or(choice.condition(), equal(choice.no(), b)));
    } else if (b instanceof Choice) {
      return equal(b, a);
    } else if (a instanceof Sequence || b instanceof Sequence) {
      return equal(sequence(a), sequence(b));
    } else if (a instanceof Tuple x && b instanceof Tuple y) {
      return x.parts().size() != y.parts().size() ? no : and(paired(x, y, (p, q) -> equal(p, q)));
    } else if (a instanceof Fields x && b instanceof Fields y) {
      Set<String> names = new TreeSet<>(x.fields().keySet());
      names.addAll(y.fields().keySet());
      return and(names.stream().map(name -> equal(x.fields().get(name), y.fields().get(name))));
    } else if (a instanceof Container x && b instanceof Container y) {
      return x.element() == Basic.ANY ? y.each().apply(element -> no) : y.element() == Basic.ANY ? equal(b, a)
          : all(x.element().or(y.element()), element -> same(x.contains().apply(element), y.contains().apply(element)));
    } else if (a instanceof Mapping x && b instanceof Mapping y) {
      return and(x.domain() == y.domain() ? yes : equal(x.domain(), y.domain()),
          x.domain().each().apply(arg -> equal(x.at().apply(arg), y.at().apply(arg))));
    }
    throw new Untranslatable("compares values of different kinds");
  }

  private BoolExpr equal(Sequence a, Sequence b) {
    return a.element() == Basic.ANY || b.element() == Basic.ANY ? equal(a.length(), b.length())
        : and(equal(a.length(), b.length()), all(Basic.INTEGER, index -> implies(isIndex(index, a),
            equal(a.at().apply(index), b.at().apply(index)))));
  }

  BoolExpr isIndex(Term term, Sequence sequence) {
    Expr<IntSort> index = ((Whole) term).value();
    return and(z3.mkGe(index, z3.mkInt(1)), z3.mkLe(index, sequence.length()));
  }

  /** A tuple is a sequence, too. */
  Sequence sequence(Term term) {
    if (term instanceof Sequence sequence) {
      return sequence;
    } else if (term instanceof Tuple tuple) {
      List<Term> parts = tuple.parts();
      Type element = parts.stream().map(this::typeOf).reduce(Basic.ANY, Type::or);
      return new Sequence(z3.mkInt(parts.size()), element, index -> {
        if (parts.isEmpty()) {
          throw new Untranslatable("takes an element of <<>>");
        }
        Term value = parts.get(parts.size() - 1);
        for (int i = parts.size() - 1; i > 0; i--) {
          value = either(equal(((Whole) index).value(), z3.mkInt(i)), parts.get(i - 1), value);
        }
        return value;
      });
    }
    throw new Untranslatable("is no sequence");
  }

  private BoolExpr equal(Field a, Field b) {
    BoolExpr first = a == null ? no : a.present();
    BoolExpr second = b == null ? no : b.present();
    return and(same(first, second), first.equals(no) || second.equals(no) ? yes
        : implies(first, equal(a.value(), b.value())));
  }

  @SuppressWarnings("unchecked")
  static Expr<IntSort> number(Expr<?> value) {
    return (Expr<IntSort>) value;
  }
}
