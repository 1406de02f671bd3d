package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.SetOps;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Term.BoolTerm;
import dev.rollcall.conformance.prove.smt.Term.Element;
import dev.rollcall.conformance.prove.smt.Term.FunctionTerm;
import dev.rollcall.conformance.prove.smt.Term.IntTerm;
import dev.rollcall.conformance.prove.smt.Term.NameLiteral;
import dev.rollcall.conformance.prove.smt.Term.RecordTerm;
import dev.rollcall.conformance.prove.smt.Term.Sequence;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Term.Tuple;
import dev.rollcall.conformance.prove.smt.Type;
import dev.rollcall.conformance.prove.smt.Universe;
import dev.rollcall.conformance.prove.smt.Untranslatable;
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

/** Builds formulas that equate a symbolic term with a concrete value from TLC. Not thread-safe. */
public final class ValueEncoder {
  private final Logic logic;
  private final SetOps sets;
  /** Maps each element of a constant set to the set's name. */
  private final Map<String, String> elements = new TreeMap<>();

  /** @param logic must have a finite universe */
  public ValueEncoder(Logic logic, Map<Symbol, Value> constants) {
    this.logic = logic;
    constants.forEach((constant, value) -> {
      if (value instanceof Value.Set set) {
        set.elements().forEach(element -> elements.put(element.toString(), constant.name()));
      }
    });
    this.sets = logic.sets;
  }

  /**
   * Returns a formula that is true if the term equals the value. Sets are compared element by element, so that the
   * result does not depend on the prover's translation of set equality.
   */
  public BoolExpr hasValue(Term term, Value value) {
    if (term instanceof Term.Union union) {
      return value instanceof Value.Str ? logic.and(union.hasName(), hasValue(union.name(), value))
          : logic.and(logic.not(union.hasName()), hasValue(union.other(), value));
    } else if (term instanceof SetTerm set) {
      return value instanceof Value.Set elements ? hasElements(set, elements.elements()) : logic.no;
    } else if (term instanceof BoolTerm || term instanceof IntTerm) {
      return isOfKind(term, value) ? logic.equal(term, term(value)) : logic.no;
    } else if (term instanceof Sequence sequence) {
      return isFunction(value) && value.equals(Value.seqOf(List.copyOf(value.asFunction().values())))
          ? hasElements(sequence, value)
          : logic.no;
    } else if (!(term instanceof FunctionTerm || term instanceof RecordTerm || term instanceof Tuple)) {
      return value instanceof Value.Str ? logic.equal(term, term(value, logic.typeOf(term))) : logic.no;
    } else if (!isFunction(value)) {
      return logic.no;
    }
    SortedMap<Value, Value> entries = value.asFunction();
    if (term instanceof FunctionTerm function) {
      return logic.and(Stream.concat(Stream.of(hasValue(function.domain(), Value.setOf(entries.keySet()))),
          entries.entrySet().stream()
              .map(entry -> hasValue(function.at().apply(term(entry.getKey(), function.domain().element())),
                  entry.getValue()))));
    } else if (term instanceof Tuple tuple) {
      List<BoolExpr> parts = new ArrayList<>();
      for (int i = 0; i < tuple.parts().size(); i++) {
        Value part = entries.get(Value.of(i + 1));
        parts.add(part == null ? logic.no : hasValue(tuple.parts().get(i), part));
      }
      return tuple.parts().size() == entries.size() ? logic.and(parts.stream()) : logic.no;
    }
    Map<String, Term.Field> fields = ((RecordTerm) term).fields();
    return logic.and(Stream.concat(
        entries.keySet().stream().map(name -> fields.containsKey(name.toString()) ? logic.yes : logic.no),
        fields.entrySet().stream().map(field -> {
          Value part = entries.get(Value.of(field.getKey()));
          BoolExpr present = field.getValue().present();
          return part == null ? logic.not(present) : logic.and(present, hasValue(field.getValue().value(), part));
        })));
  }

  private BoolExpr hasElements(Sequence sequence, Value value) {
    return logic.and(Stream.concat(
        Stream.of(logic.equal(new IntTerm(sequence.length()), term(Value.of(value.asFunction().size())))),
        value.asFunction().entrySet().stream()
            .map(entry -> hasValue(sequence.at().apply(term(entry.getKey())), entry.getValue()))));
  }

  private static boolean isOfKind(Term term, Value value) {
    return term instanceof BoolTerm ? value instanceof Value.Bool : value instanceof Value.Int;
  }

  private static boolean isFunction(Value value) {
    return value instanceof Value.Fun || value instanceof Value.Rec || value instanceof Value.Seq;
  }

  /**
   * Returns a formula that is true if the symbolic set has exactly these elements. The formula exercises all three set
   * operations: membership, quantification and picking an element.
   */
  private BoolExpr hasElements(SetTerm set, List<Value> elements) {
    Function<Term, BoolExpr> isOne = element -> logic.or(elements.stream().map(value -> hasValue(element, value)));
    List<BoolExpr> all = new ArrayList<>();
    elements.forEach(element -> all.add(set.contains().apply(term(element, set.element()))));
    if (set.element() != Type.Basic.ANY) {
      try {
        all.add(
            logic.all(set.element(), element -> logic.implies(set.contains().apply(element), isOne.apply(element))));
        if (set.element().contains(Type.SetOf.class::isInstance)) {
          // Add a trivial equation for each inner set, because Z3 considers only sets that occur as terms in the
          // formula.
          elements.forEach(element -> logic.arguments.with(List.of(), term(element, set.element()), set.element())
              .forEach(part -> all.add(logic.z3.mkEq(part, part))));
        }
        Element some = set.some().apply("some");
        all.add(logic.implies(some.condition(), isOne.apply(some.value())));
      } catch (Untranslatable.SortsOverlap e) {
        throw e;
      } catch (Untranslatable e) {
        // Z3 cannot quantify over all values of this type. The checks below quantify only over the set's elements.
      }
    }
    all.add(set.each().apply(isOne));
    elements.forEach(element -> all.add(logic.not(set.each().apply(other -> logic.not(hasValue(other, element))))));
    return logic.and(all.stream());
  }

  Term term(Value value) {
    return term(value, Type.Basic.ANY);
  }

  /** Converts a value to a term. The type selects the representation where several are possible. */
  public Term term(Value value, Type type) {
    if (type instanceof Type.Union union) {
      boolean isName = value instanceof Value.Str;
      return new Term.Union(isName ? logic.yes : logic.no,
          isName ? term(value, union.name()) : logic.sample(union.name()),
          isName ? logic.sample(union.other()) : term(value, union.other()));
    } else if (value instanceof Value.Int number) {
      return new IntTerm(logic.z3.mkInt(number.value().toString()));
    } else if (value instanceof Value.Bool bool) {
      return new BoolTerm(bool.value() ? logic.yes : logic.no);
    } else if (value instanceof Value.Set set) {
      Type of = type instanceof Type.SetOf elements ? elements.element() : Type.Basic.ANY;
      return sets.of(set.elements().stream().map(element -> term(element, of)).toList());
    } else if (value instanceof Value.Str name) {
      return type instanceof Type.Atom || elements.containsKey(name.value())
          ? element(name.value(), type instanceof Type.Atom atom ? atom : logic.atoms(elements.get(name.value())))
          : new NameLiteral(name.value());
    }
    SortedMap<Value, Value> entries = value.asFunction();
    if (type instanceof Type.RecordOf types && !(value instanceof Value.Seq)) {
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

  private FunctionTerm function(SortedMap<Value, Value> entries, Type.Function type) {
    Map<Term, Term> all = new LinkedHashMap<>();
    entries.forEach((arg, value) -> all.put(term(arg, type.from()), term(value, type.to())));
    return new FunctionTerm(sets.of(List.copyOf(all.keySet())), arg -> {
      Term result = null;
      for (Map.Entry<Term, Term> entry : all.entrySet()) {
        result = result == null ? entry.getValue()
            : logic.ite(logic.equal(arg, entry.getKey()), entry.getValue(), result);
      }
      return result == null ? logic.named("none", type.to(), List.of()) : result;
    });
  }
}
