package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntNum;
import com.microsoft.z3.IntSort;
import dev.rollcall.conformance.prove.smt.Term.BoolTerm;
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

/** The TLA+ operators on sets, functions, tuples and records. Not thread-safe. */
public final class SetOps {
  private final Logic logic;

  SetOps(Logic logic) {
    this.logic = logic;
  }

  public SetTerm asSet(Term term) {
    if (term instanceof SetTerm set) {
      return set;
    } else if (term instanceof Union union && union.other() instanceof SetTerm set) {
      // The value may be a model value such as None instead of a set. Each set operation then has an unspecified
      // result. Treating None as an unspecified set would be unsound: Z3 could prove that None is a subset of Int.
      UnaryOperator<BoolExpr> unlessName =
          formula -> logic.choose(union.hasName(), ((BoolTerm) logic.any("unspecified", Basic.BOOLEAN)).value(),
              formula);
      return new SetTerm(set.element(), Extent.of(set.isFinite()), set.contains().andThen(unlessName),
          set.each().andThen(unlessName),
          set.some().andThen(element -> new Element(element.value(), unlessName.apply(element.condition()))));
    }
    throw logic.unexpected(term, "a set");
  }

  public SetTerm of(List<Term> elements) {
    Type type = elements.stream().map(element -> logic.typeOf(element).general()).reduce(Basic.ANY, Type::or);
    if (type instanceof Type.Sequence && elements.stream().noneMatch(Sequence.class::isInstance)) {
      logic.noteMixedUse();
    }
    return among(type, elements, Collections.nCopies(elements.size(), logic.yes));
  }

  /** Returns the set that contains each value if the corresponding condition is true. */
  SetTerm among(Type type, List<Term> values, List<BoolExpr> conditions) {
    Function<Function<Term, BoolExpr>, BoolExpr> each = formula -> logic.and(
        IntStream.range(0, values.size())
            .mapToObj(i -> logic.implies(conditions.get(i), formula.apply(values.get(i)))));
    return logic.set(type, Extent.Size.FINITE,
        value -> logic.not(each.apply(element -> logic.not(logic.equal(element, value)))), each);
  }

  BoolExpr equal(SetTerm a, SetTerm b) {
    if (a.isSame(b)) {
      return logic.yes;
    } else if (a.element() == Basic.ANY || b.element() == Basic.ANY) {
      return (a.element() == Basic.ANY ? b : a).each().apply(element -> logic.no);
    } else if (a.isIndices() && b.isIndices()) {
      return logic.equal(logic.atLeastZero(((Extent.Interval) a.extent()).last()),
          logic.atLeastZero(((Extent.Interval) b.extent()).last()));
    }
    return logic.all(a.element().or(b.element()),
        element -> logic.iff(a.contains().apply(element), b.contains().apply(element)));
  }

  public SetTerm union(SetTerm a, SetTerm b) {
    return logic.set(a.element().or(b.element()), Extent.of(a.isFinite() && b.isFinite()),
        value -> logic.or(a.contains().apply(value), b.contains().apply(value)),
        formula -> logic.and(a.each().apply(formula), b.each().apply(formula)));
  }

  public SetTerm intersection(SetTerm a, SetTerm b) {
    return b.isFinite() && !a.isFinite() ? filter(b, a.contains()) : filter(a, b.contains());
  }

  public SetTerm filter(SetTerm set, Function<Term, BoolExpr> condition) {
    return new SetTerm(set.element(), Extent.of(set.isFinite()), value -> {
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

  /** Returns the image {@code {value(x) : x \in set}}. */
  public SetTerm image(SetTerm set, UnaryOperator<Term> value) {
    Type type =
        set.element() == Basic.ANY ? Basic.ANY : logic.typeOf(value.apply(logic.sample(set.element()))).general();
    return new SetTerm(type, Extent.of(set.isFinite()),
        element -> logic.not(set.each().apply(x -> logic.not(logic.equal(value.apply(x), element)))),
        formula -> set.each().apply(x -> formula.apply(value.apply(x))), name -> {
          Element element = set.some().apply(name);
          return new Element(value.apply(element.value()), element.condition());
        });
  }

  /**
   * Over-approximates CHOOSE: returns any element that satisfies the condition, if one exists. Two evaluations may
   * return different elements.
   */
  public Term chosen(String name, SetTerm set, Function<Term, BoolExpr> condition) {
    Element element = set.some().apply(name);
    logic.addFact(logic.or(set.each().apply(other -> logic.not(condition.apply(other))),
        logic.and(element.condition(), condition.apply(element.value()))));
    return element.value();
  }

  public SetTerm powerSet(SetTerm set) {
    return logic.set(new Type.SetOf(set.element(), set.isFinite()), set.isFinite(),
        value -> asSet(value).each().apply(set.contains()));
  }

  /** Returns {@code UNION sets}. */
  public SetTerm unionAll(SetTerm sets) {
    // The element type may still allow model values such as None, even if a set filter has removed them.
    Type type = sets.element() instanceof Type.Union union ? union.other() : sets.element();
    if (type != Basic.ANY && !(type instanceof Type.SetOf)) {
      throw logic.unexpected(sets, "a set of sets");
    }
    Type.SetOf members = type instanceof Type.SetOf set ? set : new Type.SetOf(Basic.ANY, true);
    return new SetTerm(members.element(), Extent.of(sets.isFinite() && members.areFinite()),
        value -> logic.not(sets.each().apply(set -> logic.not(asSet(set).contains().apply(value)))),
        formula -> sets.each().apply(set -> asSet(set).each().apply(formula)), name -> {
          Element set = sets.some().apply(name);
          SetTerm inner = asSet(set.value());
          // The inner set picked here may be the empty set, which has no element type. In that case, use the element
          // type that was inferred from a dummy inner set.
          Element element = inner.element() == Basic.ANY ? new Element(logic.any(name, members.element()), logic.no)
              : inner.some().apply(name);
          return new Element(element.value(), logic.and(set.condition(), element.condition()));
        });
  }

  public SetTerm product(List<SetTerm> sets) {
    return logic.set(new Type.Tuple(sets.stream().map(SetTerm::element).toList()), areFinite(sets), value -> {
      Sequence sequence = value instanceof Tuple ? null : logic.sequences.of(value);
      if (sequence != null) {
        logic.noteMixedUse();
      }
      if (sequence == null ? ((Tuple) value).parts().size() != sets.size() : sequence.element() == Basic.ANY) {
        return logic.no;
      }
      return logic.and(sequence == null ? logic.yes : logic.equal(sequence.length(), logic.z3.mkInt(sets.size())),
          logic.and(IntStream.range(0, sets.size())
              .mapToObj(i -> sets.get(i).contains().apply(apply(value, new IntTerm(logic.z3.mkInt(i + 1)))))));
    });
  }

  private static boolean areFinite(Collection<SetTerm> sets) {
    return sets.stream().allMatch(SetTerm::isFinite);
  }

  public SetTerm functions(SetTerm domain, SetTerm values) {
    Type type = new Type.Function(domain.element(), values.element(), domain);
    return logic.set(type, areFinite(List.of(domain, values)), value -> {
      FunctionTerm function = function(value);
      return logic.and(equal(function.domain(), domain), function.domain().element() == Basic.ANY ? logic.yes
          : domain.each().apply(arg -> values.contains().apply(function.at().apply(arg))));
    });
  }

  public SetTerm records(Map<String, SetTerm> fields) {
    SortedMap<String, Type> types = new TreeMap<>();
    fields.forEach((name, set) -> types.put(name, set.element()));
    return logic.set(new Type.RecordOf(types, List.of()), areFinite(fields.values()), value -> {
      if (!(value instanceof RecordTerm record)) {
        throw logic.unexpected(value, "a record");
      } else if (!record.fields().keySet().containsAll(fields.keySet())) {
        return logic.no;
      }
      return logic.and(record.fields().entrySet().stream().map(entry -> {
        SetTerm set = fields.get(entry.getKey());
        Field field = entry.getValue();
        return set == null ? logic.not(field.present())
            : logic.and(field.present(), set.contains().apply(field.value()));
      }));
    });
  }

  public RecordTerm record(Map<String, Term> values) {
    SortedMap<String, Field> fields = new TreeMap<>();
    values.forEach((name, value) -> fields.put(name, new Field(value, logic.yes)));
    return new RecordTerm(fields);
  }

  public SetTerm naturals() {
    return logic.set(Basic.INTEGER, false,
        value -> value instanceof IntTerm number ? logic.z3.mkGe(number.value(), logic.z3.mkInt(0)) : logic.no);
  }

  public SetTerm interval(Expr<IntSort> first, Expr<IntSort> last) {
    if (first instanceof IntNum from && last instanceof IntNum to
        && to.getBigInteger().compareTo(from.getBigInteger()) < 0) {
      return of(List.of());
    }
    SetTerm numbers = logic.set(Basic.INTEGER, true, value -> value instanceof IntTerm number
        ? logic.and(logic.z3.mkGe(number.value(), first), logic.z3.mkLe(number.value(), last)) : logic.no);
    return new SetTerm(Basic.INTEGER, new Extent.Interval(first, last), numbers.contains(), numbers.each(),
        numbers.some());
  }

  public SetTerm domain(Term term) {
    if (term instanceof Union union) {
      return asSet(new Union(union.hasName(), union.name(), domain(union.other())));
    } else if (term instanceof RecordTerm record) {
      return among(Basic.LITERAL, record.fields().keySet().stream().<Term>map(NameLiteral::new).toList(),
          record.fields().values().stream().map(Field::present).toList());
    }
    return term instanceof Tuple tuple ? interval(logic.z3.mkInt(1), logic.z3.mkInt(tuple.parts().size()))
        : function(term).domain();
  }

  public FunctionTerm function(Term value) {
    Term term = logic.withoutName(value);
    if (term instanceof FunctionTerm function) {
      return function;
    } else if (!SequenceOps.isSequence(term)) {
      throw logic.unexpected(term, "a function");
    } else if (term instanceof Tuple) {
      logic.noteMixedUse();
    }
    Sequence sequence = logic.sequences.of(term);
    return new FunctionTerm(sequence.element() == Basic.ANY ? of(List.of())
        : interval(logic.z3.mkInt(1), sequence.length()),
        sequence.at());
  }

  /** Returns {@code a @@ b}. */
  public FunctionTerm merged(FunctionTerm a, FunctionTerm b) {
    return piecewise(union(a.domain(), b.domain()), a.domain().contains(), a, b);
  }

  /** Returns the function that maps x to a[x] if x satisfies the condition, and to b[x] otherwise. */
  FunctionTerm piecewise(SetTerm domain, Function<Term, BoolExpr> condition, FunctionTerm a, FunctionTerm b) {
    return new FunctionTerm(domain, a.domain().element() == Basic.ANY ? b.at() : b.domain().element() == Basic.ANY
        ? a.at()
        : arg -> logic.ite(condition.apply(arg), a.at().apply(arg), b.at().apply(arg)));
  }

  public Term apply(Term value, Term arg) {
    Term term = logic.withoutName(value);
    if (term instanceof RecordTerm record && arg instanceof NameLiteral name) {
      if (!record.fields().containsKey(name.name())) {
        throw new Untranslatable("uses the field " + name.name() + " of a record in " + logic.typeOf(record));
      }
      return record.fields().get(name.name()).value();
    } else if (term instanceof Tuple && index(arg) != null) {
      return part(term, index(arg));
    }
    return function(term).at().apply(arg);
  }

  /** Returns {@code [value EXCEPT ![key] = changed]}. */
  public Term updated(Term value, Term key, Term changed) {
    Term old = logic.withoutName(value);
    if (old instanceof RecordTerm record) {
      SortedMap<String, Field> fields = new TreeMap<>(record.fields());
      fields.computeIfPresent(((NameLiteral) key).name(), (name, field) -> new Field(changed, field.present()));
      return new RecordTerm(fields);
    } else if (old instanceof FunctionTerm function) {
      return new FunctionTerm(function.domain(),
          arg -> logic.ite(logic.equal(arg, key), changed, function.at().apply(arg)));
    } else if (old instanceof Tuple tuple && index(key) != null) {
      List<Term> parts = new ArrayList<>(tuple.parts());
      parts.set(index(key), changed);
      return new Tuple(parts);
    }
    Sequence sequence = logic.sequences.of(old);
    return logic.sequences.with(sequence, key, changed, sequence.length());
  }

  /** Converts a literal 1-based index to a 0-based one. Returns null if the term is not an integer literal. */
  private static Integer index(Term arg) {
    return arg instanceof IntTerm number && number.value() instanceof IntNum index ? index.getInt() - 1 : null;
  }

  public Term part(Term term, int index) {
    if (logic.withoutName(term) instanceof Tuple tuple && index >= 0 && index < tuple.parts().size()) {
      return tuple.parts().get(index);
    }
    throw logic.unexpected(term, "a tuple with an element " + (index + 1));
  }
}
