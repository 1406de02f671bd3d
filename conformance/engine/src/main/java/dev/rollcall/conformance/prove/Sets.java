package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntNum;
import com.microsoft.z3.IntSort;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.prove.Term.Element;
import dev.rollcall.conformance.prove.Term.Field;
import dev.rollcall.conformance.prove.Term.Fields;
import dev.rollcall.conformance.prove.Term.Mapping;
import dev.rollcall.conformance.prove.Term.Sequence;
import dev.rollcall.conformance.prove.Term.Tuple;
import dev.rollcall.conformance.prove.Term.Whole;
import dev.rollcall.conformance.prove.Term.Word;
import dev.rollcall.conformance.prove.Type.Basic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** TLA+'s sets, functions, tuples and records. Not thread-safe. */
final class Sets {
  private final Logic logic;

  Sets(Logic logic) {
    this.logic = logic;
  }

  static Container container(Term term) {
    if (term instanceof Container set) {
      return set;
    }
    throw new Untranslatable("is no set");
  }

  Container of(List<Term> elements) {
    Type type = elements.stream().map(element -> general(logic.typeOf(element))).reduce(Basic.ANY, Type::or);
    return logic.set(type, value -> logic.or(elements.stream().map(element -> logic.equal(element, value))),
        formula -> logic.and(elements.stream().map(formula)));
  }

  Container union(Container a, Container b) {
    return logic.set(a.element().or(b.element()),
        value -> logic.or(a.contains().apply(value), b.contains().apply(value)),
        formula -> logic.and(a.each().apply(formula), b.each().apply(formula)));
  }

  Container where(Container set, Function<Term, BoolExpr> condition) {
    return new Container(set.element(), value -> logic.and(set.contains().apply(value), condition.apply(value)),
        formula -> set.each().apply(value -> logic.implies(condition.apply(value), formula.apply(value))), name -> {
          Element element = set.some().apply(name);
          return new Element(element.value(), logic.and(element.condition(), condition.apply(element.value())));
        });
  }

  /** {value(x) : x \in set}. */
  Container all(Container set, UnaryOperator<Term> value) {
    Type type = set.element() == Basic.ANY ? Basic.ANY
        : general(logic.typeOf(value.apply(logic.sample(set.element()))));
    return new Container(type,
        element -> logic.not(set.each().apply(x -> logic.not(logic.equal(value.apply(x), element)))),
        formula -> set.each().apply(x -> formula.apply(value.apply(x))), name -> {
          Element element = set.some().apply(name);
          return new Element(value.apply(element.value()), element.condition());
        });
  }

  /** Returns the type without the domains of functions: they are those of one value of several. */
  private static Type general(Type type) {
    if (type instanceof Type.SetOf set) {
      return new Type.SetOf(general(set.element()));
    } else if (type instanceof Type.Sequence sequence) {
      return new Type.Sequence(general(sequence.element()));
    } else if (type instanceof Type.Tuple tuple) {
      return new Type.Tuple(tuple.parts().stream().map(Sets::general).toList());
    } else if (type instanceof Type.Fields record) {
      SortedMap<String, Type> types = new TreeMap<>(record.types());
      types.replaceAll((name, of) -> general(of));
      return new Type.Fields(types, record.optional());
    }
    return type instanceof Type.Function function ? new Type.Function(function.from(), general(function.to()), null)
        : type;
  }

  /** An element for which the condition is true, if there is one. It may be another each time, unlike that of CHOOSE. */
  Term chosen(Container set, Function<Term, BoolExpr> condition) {
    Element element = set.some().apply("chosen");
    logic.know(logic.or(set.each().apply(other -> logic.not(condition.apply(other))),
        logic.and(element.condition(), condition.apply(element.value()))));
    return element.value();
  }

  Container powerSet(Container set) {
    return logic.set(new Type.SetOf(set.element()), value -> container(value).each().apply(set.contains()));
  }

  /** UNION. */
  Container flat(Container sets) {
    Type type = sets.element() instanceof Type.SetOf set ? set.element() : Basic.ANY;
    return new Container(type,
        value -> logic.not(sets.each().apply(set -> logic.not(container(set).contains().apply(value)))),
        formula -> sets.each().apply(set -> container(set).each().apply(formula)), name -> {
          Element set = sets.some().apply(name);
          Container inner = container(set.value());
          // The type comes from a sample, for which a set may have elements that this one lacks.
          Element element =
              inner.element() == Basic.ANY ? new Element(logic.any(name, type), logic.no) : inner.some().apply(name);
          return new Element(element.value(), logic.and(set.condition(), element.condition()));
        });
  }

  Container product(List<Container> sets) {
    return logic.set(new Type.Tuple(sets.stream().map(Container::element).toList()), value -> {
      if (value instanceof Tuple tuple && tuple.parts().size() != sets.size()) {
        return logic.no;
      }
      List<BoolExpr> parts = new ArrayList<>();
      for (int i = 0; i < sets.size(); i++) {
        parts.add(sets.get(i).contains().apply(part(value, i)));
      }
      return logic.and(parts.stream());
    });
  }

  Container functions(Container domain, Container values) {
    return logic.set(new Type.Function(domain.element(), values.element(), domain), value -> {
      Mapping function = function(value);
      return logic.and(function.domain() == domain ? logic.yes : logic.equal(function.domain(), domain),
          domain.each().apply(arg -> values.contains().apply(function.at().apply(arg))));
    });
  }

  Container records(Map<String, Container> fields) {
    SortedMap<String, Type> types = new TreeMap<>();
    fields.forEach((name, set) -> types.put(name, set.element()));
    return logic.set(new Type.Fields(types, List.of()), value -> {
      if (!(value instanceof Fields record)) {
        throw new Untranslatable("is no record");
      } else if (!record.fields().keySet().containsAll(fields.keySet())) {
        return logic.no;
      }
      return logic.and(record.fields().entrySet().stream().map(entry -> {
        Container set = fields.get(entry.getKey());
        Field field = entry.getValue();
        return set == null ? logic.not(field.present())
            : logic.and(field.present(), set.contains().apply(field.value()));
      }));
    });
  }

  Fields record(Map<String, Term> values) {
    SortedMap<String, Field> fields = new TreeMap<>();
    values.forEach((name, value) -> fields.put(name, new Field(value, logic.yes)));
    return new Fields(fields);
  }

  /** All numbers from this one on. */
  Container from(IntNum least) {
    return logic.set(Basic.INTEGER,
        value -> value instanceof Whole number ? logic.z3.mkGe(number.value(), least) : logic.no);
  }

  Container interval(Expr<IntSort> first, Expr<IntSort> last) {
    if (first instanceof IntNum from && last instanceof IntNum to && to.getInt64() < from.getInt64()) {
      return of(List.of());
    }
    return logic.set(Basic.INTEGER, value -> value instanceof Whole number
        ? logic.and(logic.z3.mkGe(number.value(), first), logic.z3.mkLe(number.value(), last)) : logic.no);
  }

  /** Of how many elements a set has, only whether it has any is known. */
  Whole size(Container set) {
    BoolExpr isEmpty = set.each().apply(element -> logic.no);
    Expr<IntSort> size = ((Whole) logic.any("size", Basic.INTEGER)).value();
    Expr<IntSort> one = logic.z3.mkInt(1);
    return (Whole) logic.either(isEmpty, new Whole(logic.z3.mkInt(0)),
        logic.either(logic.z3.mkGe(size, one), new Whole(size), new Whole(one)));
  }

  Container domain(Term term) {
    return term instanceof Tuple tuple ? interval(logic.z3.mkInt(1), logic.z3.mkInt(tuple.parts().size()))
        : term instanceof Fields record ? names(record)
            : function(term).domain();
  }

  private Container names(Fields record) {
    Map<Word, BoolExpr> present = new LinkedHashMap<>();
    record.fields().forEach((name, field) -> present.put(new Word(name), field.present()));
    return logic.set(Basic.WORD,
        value -> logic.or(present.entrySet().stream()
            .map(name -> logic.and(name.getValue(), logic.equal(name.getKey(), value)))),
        formula -> logic.and(present.entrySet().stream()
            .map(name -> logic.implies(name.getValue(), formula.apply(name.getKey())))));
  }

  private Mapping function(Term term) {
    if (term instanceof Mapping function) {
      return function;
    } else if (term instanceof Sequence sequence) {
      return new Mapping(interval(logic.z3.mkInt(1), sequence.length()), sequence.at());
    }
    throw new Untranslatable("is no function");
  }

  Term apply(Term term, Term arg) {
    if (term instanceof Fields record && arg instanceof Word name && record.fields().containsKey(name.name())) {
      return record.fields().get(name.name()).value();
    } else if (term instanceof Tuple && arg instanceof Whole number && number.value() instanceof IntNum index) {
      return part(term, index.getInt() - 1);
    }
    return function(term).at().apply(arg);
  }

  // Sequences.

  Container sequences(Container elements) {
    return logic.set(new Type.Sequence(elements.element()), value -> {
      Sequence sequence = logic.sequence(value);
      return sequence.element() == Basic.ANY ? logic.yes : logic.all(Basic.INTEGER, index -> logic
          .implies(logic.isIndex(index, sequence), elements.contains().apply(sequence.at().apply(index))));
    });
  }

  Sequence append(Term former, Term last) {
    Sequence sequence = logic.sequence(former);
    Expr<IntSort> length = Logic.number(logic.z3.mkAdd(sequence.length(), logic.z3.mkInt(1)));
    return new Sequence(length, sequence.element().or(logic.typeOf(last)),
        sequence.element() == Basic.ANY ? index -> last
            : index -> logic.either(logic.equal(index, new Whole(length)), last, sequence.at().apply(index)));
  }

  Sequence joined(Term first, Term second) {
    Sequence a = logic.sequence(first);
    Sequence b = logic.sequence(second);
    if (a.element() == Basic.ANY || b.element() == Basic.ANY) {
      return a.element() == Basic.ANY ? b : a;
    }
    return new Sequence(Logic.number(logic.z3.mkAdd(a.length(), b.length())), a.element().or(b.element()),
        index -> logic.either(logic.isIndex(index, a), a.at().apply(index),
            b.at().apply(later(index, a.length(), -1))));
  }

  /** From one position to another. */
  Sequence part(Term term, Expr<IntSort> first, Expr<IntSort> last) {
    Sequence sequence = logic.sequence(term);
    Expr<IntSort> none = logic.z3.mkInt(0);
    Expr<IntSort> length = Logic.number(logic.z3.mkSub(Logic.number(logic.z3.mkAdd(last, logic.z3.mkInt(1))), first));
    return new Sequence(
        ((Whole) logic.either(logic.z3.mkGe(length, none), new Whole(length), new Whole(none))).value(),
        sequence.element(), index -> sequence.at().apply(
            later(later(index, first, 1), logic.z3.mkInt(1), -1)));
  }

  private Whole later(Term index, Expr<IntSort> by, int sign) {
    Expr<IntSort> from = ((Whole) index).value();
    return new Whole(Logic.number(sign > 0 ? logic.z3.mkAdd(from, by) : logic.z3.mkSub(from, by)));
  }

  Term part(Term term, int index) {
    if (term instanceof Tuple tuple && index >= 0 && index < tuple.parts().size()) {
      return tuple.parts().get(index);
    }
    throw new Untranslatable("is no tuple of so many parts");
  }
}
