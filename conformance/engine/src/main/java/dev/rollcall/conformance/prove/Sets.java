package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntNum;
import com.microsoft.z3.IntSort;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** TLA+'s sets, functions, tuples and records. Not thread-safe. */
final class Sets {
  private final Logic logic;

  Sets(Logic logic) {
    this.logic = logic;
  }

  Container container(Term term) {
    if (term instanceof Container set) {
      return set;
    } else if (term instanceof Union union && union.other() instanceof Container set) {
      // An unspecified set of this type would not do: it would be a subset of Int, for example.
      UnaryOperator<BoolExpr> unlessName =
          formula -> logic.choose(union.hasName(), ((Truth) logic.any("unspecified", Basic.BOOLEAN)).value(), formula);
      return new Container(set.element(), Extent.of(set.isFinite()), set.contains().andThen(unlessName),
          set.each().andThen(unlessName),
          set.some().andThen(element -> new Element(element.value(), unlessName.apply(element.condition()))));
    }
    throw logic.unexpected(term, "a set");
  }

  Container of(List<Term> elements) {
    Type type = elements.stream().map(element -> logic.typeOf(element).general()).reduce(Basic.ANY, Type::or);
    if (type instanceof Type.Sequence && elements.stream().noneMatch(Sequence.class::isInstance)) {
      logic.noteMixedUse();
    }
    return among(type, elements, Collections.nCopies(elements.size(), logic.yes));
  }

  /** The set of those values whose conditions are true. */
  Container among(Type type, List<Term> values, List<BoolExpr> conditions) {
    Function<Function<Term, BoolExpr>, BoolExpr> each = formula -> logic.and(
        IntStream.range(0, values.size())
            .mapToObj(i -> logic.implies(conditions.get(i), formula.apply(values.get(i)))));
    return logic.set(type, Extent.Size.FINITE,
        value -> logic.not(each.apply(element -> logic.not(logic.equal(element, value)))), each);
  }

  BoolExpr equal(Container a, Container b) {
    if (a.isSame(b)) {
      return logic.yes;
    } else if (a.element() == Basic.ANY || b.element() == Basic.ANY) {
      return (a.element() == Basic.ANY ? b : a).each().apply(element -> logic.no);
    } else if (a.isIndices() && b.isIndices()) {
      return logic.equal(logic.atLeastZero(((Extent.Interval) a.extent()).last()),
          logic.atLeastZero(((Extent.Interval) b.extent()).last()));
    }
    return logic.all(a.element().or(b.element()),
        element -> logic.same(a.contains().apply(element), b.contains().apply(element)));
  }

  Container union(Container a, Container b) {
    return logic.set(a.element().or(b.element()), Extent.of(a.isFinite() && b.isFinite()),
        value -> logic.or(a.contains().apply(value), b.contains().apply(value)),
        formula -> logic.and(a.each().apply(formula), b.each().apply(formula)));
  }

  Container intersection(Container a, Container b) {
    return b.isFinite() && !a.isFinite() ? where(b, a.contains()) : where(a, b.contains());
  }

  Container where(Container set, Function<Term, BoolExpr> condition) {
    return new Container(set.element(), Extent.of(set.isFinite()), value -> {
      BoolExpr isIn = set.contains().apply(value);
      return isIn.equals(logic.no) ? isIn : logic.and(isIn, condition.apply(value));
    }, formula -> set.each().apply(value -> {
      BoolExpr isKept = condition.apply(value);
      return isKept.equals(logic.no) ? logic.yes : logic.implies(isKept, formula.apply(value));
    }), name -> {
      Element element = set.some().apply(name);
      return new Element(element.value(), logic.and(element.condition(), condition.apply(element.value())));
    });
  }

  /** {value(x) : x \in set}. */
  Container all(Container set, UnaryOperator<Term> value) {
    Type type =
        set.element() == Basic.ANY ? Basic.ANY : logic.typeOf(value.apply(logic.sample(set.element()))).general();
    return new Container(type, Extent.of(set.isFinite()),
        element -> logic.not(set.each().apply(x -> logic.not(logic.equal(value.apply(x), element)))),
        formula -> set.each().apply(x -> formula.apply(value.apply(x))), name -> {
          Element element = set.some().apply(name);
          return new Element(value.apply(element.value()), element.condition());
        });
  }

  /**
   * An element for which the condition is true, if there is one. It may be another each time, unlike that of CHOOSE.
   */
  Term chosen(String name, Container set, Function<Term, BoolExpr> condition) {
    Element element = set.some().apply(name);
    logic.know(logic.or(set.each().apply(other -> logic.not(condition.apply(other))),
        logic.and(element.condition(), condition.apply(element.value()))));
    return element.value();
  }

  Container powerSet(Container set) {
    return logic.set(new Type.SetOf(set.element(), set.isFinite()), set.isFinite(),
        value -> container(value).each().apply(set.contains()));
  }

  /** UNION. */
  Container flat(Container sets) {
    // A filter may have removed the names from a set that has both.
    Type type = sets.element() instanceof Type.Union union ? union.other() : sets.element();
    if (type != Basic.ANY && !(type instanceof Type.SetOf)) {
      throw logic.unexpected(sets, "a set of sets");
    }
    Type.SetOf members = type instanceof Type.SetOf set ? set : new Type.SetOf(Basic.ANY, true);
    return new Container(members.element(), Extent.of(sets.isFinite() && members.areFinite()),
        value -> logic.not(sets.each().apply(set -> logic.not(container(set).contains().apply(value)))),
        formula -> sets.each().apply(set -> container(set).each().apply(formula)), name -> {
          Element set = sets.some().apply(name);
          Container inner = container(set.value());
          // The type comes from a sample, for which a set may have elements that this one lacks.
          Element element = inner.element() == Basic.ANY ? new Element(logic.any(name, members.element()), logic.no)
              : inner.some().apply(name);
          return new Element(element.value(), logic.and(set.condition(), element.condition()));
        });
  }

  Container product(List<Container> sets) {
    return logic.set(new Type.Tuple(sets.stream().map(Container::element).toList()), areFinite(sets), value -> {
      Sequence sequence = value instanceof Tuple ? null : logic.sequences.of(value);
      if (sequence != null) {
        logic.noteMixedUse();
      }
      if (sequence == null ? ((Tuple) value).parts().size() != sets.size() : sequence.element() == Basic.ANY) {
        return logic.no;
      }
      return logic.and(sequence == null ? logic.yes : logic.equal(sequence.length(), logic.z3.mkInt(sets.size())),
          logic.and(IntStream.range(0, sets.size())
              .mapToObj(i -> sets.get(i).contains().apply(apply(value, new Whole(logic.z3.mkInt(i + 1)))))));
    });
  }

  private static boolean areFinite(Collection<Container> sets) {
    return sets.stream().allMatch(Container::isFinite);
  }

  Container functions(Container domain, Container values) {
    Type type = new Type.Function(domain.element(), values.element(), domain);
    return logic.set(type, areFinite(List.of(domain, values)), value -> {
      Mapping function = function(value);
      return logic.and(equal(function.domain(), domain), function.domain().element() == Basic.ANY ? logic.yes
          : domain.each().apply(arg -> values.contains().apply(function.at().apply(arg))));
    });
  }

  Container records(Map<String, Container> fields) {
    SortedMap<String, Type> types = new TreeMap<>();
    fields.forEach((name, set) -> types.put(name, set.element()));
    return logic.set(new Type.Fields(types, List.of()), areFinite(fields.values()), value -> {
      if (!(value instanceof Fields record)) {
        throw logic.unexpected(value, "a record");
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

  Container naturals() {
    return logic.set(Basic.INTEGER, false,
        value -> value instanceof Whole number ? logic.z3.mkGe(number.value(), logic.z3.mkInt(0)) : logic.no);
  }

  Container interval(Expr<IntSort> first, Expr<IntSort> last) {
    if (first instanceof IntNum from && last instanceof IntNum to
        && to.getBigInteger().compareTo(from.getBigInteger()) < 0) {
      return of(List.of());
    }
    Container numbers = logic.set(Basic.INTEGER, true, value -> value instanceof Whole number
        ? logic.and(logic.z3.mkGe(number.value(), first), logic.z3.mkLe(number.value(), last)) : logic.no);
    return new Container(Basic.INTEGER, new Extent.Interval(first, last), numbers.contains(), numbers.each(),
        numbers.some());
  }

  Container domain(Term term) {
    if (term instanceof Union union) {
      return container(new Union(union.hasName(), union.name(), domain(union.other())));
    } else if (term instanceof Fields record) {
      return among(Basic.WORD, record.fields().keySet().stream().<Term>map(Word::new).toList(),
          record.fields().values().stream().map(Field::present).toList());
    }
    return term instanceof Tuple tuple ? interval(logic.z3.mkInt(1), logic.z3.mkInt(tuple.parts().size()))
        : function(term).domain();
  }

  Mapping function(Term value) {
    Term term = logic.withoutName(value);
    if (term instanceof Mapping function) {
      return function;
    } else if (!Sequences.isOne(term)) {
      throw logic.unexpected(term, "a function");
    } else if (term instanceof Tuple) {
      logic.noteMixedUse();
    }
    Sequence sequence = logic.sequences.of(term);
    return new Mapping(sequence.element() == Basic.ANY ? of(List.of()) : interval(logic.z3.mkInt(1), sequence.length()),
        sequence.at());
  }

  /** {@code a @@ b}. */
  Mapping merged(Mapping a, Mapping b) {
    return pieced(union(a.domain(), b.domain()), a.domain().contains(), a, b);
  }

  /** The function that is the first where the condition is true of its argument, and the second elsewhere. */
  Mapping pieced(Container domain, Function<Term, BoolExpr> condition, Mapping a, Mapping b) {
    return new Mapping(domain, a.domain().element() == Basic.ANY ? b.at() : b.domain().element() == Basic.ANY ? a.at()
        : arg -> logic.either(condition.apply(arg), a.at().apply(arg), b.at().apply(arg)));
  }

  Term apply(Term value, Term arg) {
    Term term = logic.withoutName(value);
    if (term instanceof Fields record && arg instanceof Word name) {
      if (!record.fields().containsKey(name.name())) {
        throw new Untranslatable("uses the field " + name.name() + " of a record in " + logic.typeOf(record));
      }
      return record.fields().get(name.name()).value();
    } else if (term instanceof Tuple && index(arg) != null) {
      return part(term, index(arg));
    }
    return function(term).at().apply(arg);
  }

  /** Returns the function with another value for an argument. */
  Term updated(Term value, Term key, Term changed) {
    Term former = logic.withoutName(value);
    if (former instanceof Fields record) {
      SortedMap<String, Field> fields = new TreeMap<>(record.fields());
      fields.computeIfPresent(((Word) key).name(), (name, field) -> new Field(changed, field.present()));
      return new Fields(fields);
    } else if (former instanceof Mapping function) {
      return new Mapping(function.domain(),
          arg -> logic.either(logic.equal(arg, key), changed, function.at().apply(arg)));
    } else if (former instanceof Tuple tuple && index(key) != null) {
      List<Term> parts = new ArrayList<>(tuple.parts());
      parts.set(index(key), changed);
      return new Tuple(parts);
    }
    Sequence sequence = logic.sequences.of(former);
    return logic.sequences.with(sequence, key, changed, sequence.length());
  }

  /** Returns the position in a list for a literal number; null for any other value. */
  private static Integer index(Term arg) {
    return arg instanceof Whole number && number.value() instanceof IntNum index ? index.getInt() - 1 : null;
  }

  Term part(Term term, int index) {
    if (logic.withoutName(term) instanceof Tuple tuple && index >= 0 && index < tuple.parts().size()) {
      return tuple.parts().get(index);
    }
    throw logic.unexpected(term, "a tuple with an element " + (index + 1));
  }
}
