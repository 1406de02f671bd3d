package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Solver;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.prove.Term.Element;
import dev.rollcall.conformance.prove.Term.Fields;
import dev.rollcall.conformance.prove.Term.Mapping;
import dev.rollcall.conformance.prove.Term.Sequence;
import dev.rollcall.conformance.prove.Term.Truth;
import dev.rollcall.conformance.prove.Term.Tuple;
import dev.rollcall.conformance.prove.Term.Whole;
import dev.rollcall.conformance.prove.Term.Word;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds formulas which say that a term has a value that TLC computed. Not thread-safe. */
final class Comparison {
  private final Logic logic;
  private final Sets sets;
  /** The elements of constant sets, each with the name of its set. */
  private final Map<String, String> elements = new TreeMap<>();

  /** @param logic with a universe */
  Comparison(Logic logic, Map<Symbol, Value> constants) {
    this.logic = logic;
    constants.forEach((constant, value) -> {
      if (value instanceof Value.Set set) {
        set.elements().forEach(element -> elements.put(element.toString(), constant.name()));
      }
    });
    this.sets = new Sets(logic);
  }

  /**
   * Returns that the term is this value, as far as its parts can be asked: by their elements, not by the equality of
   * sets.
   */
  BoolExpr is(Term term, Value value) {
    if (term instanceof Term.Union union) {
      return value instanceof Value.Str ? logic.and(union.hasName(), is(union.name(), value))
          : logic.and(logic.not(union.hasName()), is(union.other(), value));
    } else if (term instanceof Container set) {
      return value instanceof Value.Set elements ? hasElements(set, elements.elements()) : logic.no;
    } else if (term instanceof Truth || term instanceof Whole) {
      return isOfKind(term, value) ? logic.equal(term, term(value)) : logic.no;
    } else if (term instanceof Sequence sequence) {
      return isFunction(value) && value.equals(Value.seqOf(List.copyOf(value.asFunction().values())))
          ? hasElements(sequence, value)
          : logic.no;
    } else if (!(term instanceof Mapping || term instanceof Fields || term instanceof Tuple)) {
      return value instanceof Value.Str ? logic.equal(term, term(value, logic.typeOf(term))) : logic.no;
    } else if (!isFunction(value)) {
      return logic.no;
    }
    SortedMap<Value, Value> entries = value.asFunction();
    if (term instanceof Mapping function) {
      return logic.and(Stream.concat(Stream.of(is(function.domain(), Value.setOf(entries.keySet()))),
          entries.entrySet().stream()
              .map(entry -> is(function.at().apply(term(entry.getKey(), function.domain().element())),
                  entry.getValue()))));
    } else if (term instanceof Tuple tuple) {
      List<BoolExpr> parts = new ArrayList<>();
      for (int i = 0; i < tuple.parts().size(); i++) {
        Value part = entries.get(Value.of(i + 1));
        parts.add(part == null ? logic.no : is(tuple.parts().get(i), part));
      }
      return tuple.parts().size() == entries.size() ? logic.and(parts.stream()) : logic.no;
    }
    Map<String, Term.Field> fields = ((Fields) term).fields();
    return logic.and(Stream.concat(
        entries.keySet().stream().map(name -> fields.containsKey(name.toString()) ? logic.yes : logic.no),
        fields.entrySet().stream().map(field -> {
          Value part = entries.get(Value.of(field.getKey()));
          BoolExpr present = field.getValue().present();
          return part == null ? logic.not(present) : logic.and(present, is(field.getValue().value(), part));
        })));
  }

  private BoolExpr hasElements(Sequence sequence, Value value) {
    return logic.and(Stream.concat(
        Stream.of(logic.equal(new Whole(sequence.length()), term(Value.of(value.asFunction().size())))),
        value.asFunction().entrySet().stream()
            .map(entry -> is(sequence.at().apply(term(entry.getKey())), entry.getValue()))));
  }

  private static boolean isOfKind(Term term, Value value) {
    return term instanceof Truth ? value instanceof Value.Bool : value instanceof Value.Int;
  }

  private static boolean isFunction(Value value) {
    return value instanceof Value.Fun || value instanceof Value.Rec || value instanceof Value.Seq;
  }

  /** Asks each of the functions that say something of a set. */
  private BoolExpr hasElements(Container set, List<Value> elements) {
    Function<Term, BoolExpr> isOne = element -> logic.or(elements.stream().map(value -> is(element, value)));
    List<BoolExpr> all = new ArrayList<>();
    elements.forEach(element -> all.add(set.contains().apply(term(element, set.element()))));
    if (set.element() != Type.Basic.ANY) {
      try {
        all.add(
            logic.all(set.element(), element -> logic.implies(set.contains().apply(element), isOne.apply(element))));
        if (set.element().contains(Type.SetOf.class::isInstance)) {
          // Z3 knows that a set exists only if a term for it occurs in the formula.
          elements.forEach(element -> logic.arguments.with(List.of(), term(element, set.element()), set.element())
              .forEach(part -> all.add(logic.z3.mkEq(part, part))));
        }
        Element some = set.some().apply("some");
        all.add(logic.implies(some.condition(), isOne.apply(some.value())));
      } catch (Untranslatable.SortsMeet e) {
        throw e;
      } catch (Untranslatable e) {
        // Of sets and functions there is no "each": the set's own has to do.
      }
    }
    all.add(set.each().apply(isOne));
    elements.forEach(element -> all.add(logic.not(set.each().apply(other -> logic.not(is(other, element))))));
    return logic.and(all.stream());
  }

  /** Returns a value as a term of its own kind. */
  Term term(Value value) {
    return term(value, Type.Basic.ANY);
  }

  /** Returns a value as a term of this type, where the type says which of several kinds it has. */
  Term term(Value value, Type type) {
    if (type instanceof Type.Union union) {
      boolean isName = value instanceof Value.Str;
      return new Term.Union(isName ? logic.yes : logic.no,
          isName ? term(value, union.name()) : logic.sample(union.name()),
          isName ? logic.sample(union.other()) : term(value, union.other()));
    } else if (value instanceof Value.Int number) {
      return new Whole(logic.z3.mkInt(number.value().toString()));
    } else if (value instanceof Value.Bool truth) {
      return new Truth(truth.value() ? logic.yes : logic.no);
    } else if (value instanceof Value.Set set) {
      Type of = type instanceof Type.SetOf elements ? elements.element() : Type.Basic.ANY;
      return sets.of(set.elements().stream().map(element -> term(element, of)).toList());
    } else if (value instanceof Value.Str word) {
      return type instanceof Type.Atom || elements.containsKey(word.value())
          ? element(word.value(), type instanceof Type.Atom atom ? atom : logic.atoms(elements.get(word.value())))
          : new Word(word.value());
    }
    SortedMap<Value, Value> entries = value.asFunction();
    if (type instanceof Type.Fields types && !(value instanceof Value.Seq)) {
      Map<String, Term> fields = new TreeMap<>();
      entries.forEach((name, of) -> fields.put(name.toString(),
          term(of, types.types().getOrDefault(name.toString(), Type.Basic.ANY))));
      return sets.record(fields);
    } else if (type instanceof Type.Function function) {
      return function(entries, function);
    } else if (value instanceof Value.Seq sequence) {
      List<Term> parts = new ArrayList<>();
      for (Value part : sequence.elements()) {
        parts.add(term(part, type instanceof Type.Tuple tuple && parts.size() < tuple.parts().size()
            ? tuple.parts().get(parts.size()) : Type.Basic.ANY));
      }
      return new Tuple(parts);
    } else if (value instanceof Value.Rec) {
      Map<String, Term> fields = new TreeMap<>();
      entries.forEach((name, of) -> fields.put(name.toString(), term(of)));
      return sets.record(fields);
    }
    return function(entries, new Type.Function(Type.Basic.ANY, Type.Basic.ANY, null));
  }

  private Term element(String name, Type.Atom type) {
    return logic.elements(type).orElseThrow().stream()
        .filter(element -> Universe.nameOf(((Term.Atom) element).value()).equals(name)).findFirst().orElseThrow();
  }

  private Mapping function(SortedMap<Value, Value> entries, Type.Function type) {
    Map<Term, Term> all = new LinkedHashMap<>();
    entries.forEach((arg, value) -> all.put(term(arg, type.from()), term(value, type.to())));
    return new Mapping(sets.of(List.copyOf(all.keySet())), arg -> {
      Term result = null;
      for (Map.Entry<Term, Term> entry : all.entrySet()) {
        result = result == null ? entry.getValue()
            : logic.either(logic.equal(arg, entry.getKey()), entry.getValue(), result);
      }
      return result == null ? logic.named("none", type.to(), List.of()) : result;
    });
  }

  static void add(Solver solver, BoolExpr formula) {
    solver.add(new BoolExpr[] {formula});
  }
}
