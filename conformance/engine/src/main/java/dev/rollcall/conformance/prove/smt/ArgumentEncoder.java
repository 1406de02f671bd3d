package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import dev.rollcall.conformance.prove.smt.Term.BoolTerm;
import dev.rollcall.conformance.prove.smt.Term.Field;
import dev.rollcall.conformance.prove.smt.Term.IntTerm;
import dev.rollcall.conformance.prove.smt.Term.RecordTerm;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Term.Tuple;
import dev.rollcall.conformance.prove.smt.Term.Union;
import dev.rollcall.conformance.prove.smt.Type.Basic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Flattens values into arguments of Z3 functions, so that equal values give equal arguments. An absent component, such
 * as an optional field, is passed as a fixed default value. Not thread-safe.
 */
public final class ArgumentEncoder {
  private static final String NOTHING = "#nothing";

  private final Logic logic;
  /** The optional components of quantified variables, such as record fields, keyed by their presence condition. */
  private final Map<BoolExpr, Field> quantified = new HashMap<>();

  ArgumentEncoder(Logic logic) {
    this.logic = logic;
  }

  /** Returns the given Z3 arguments, followed by the Z3 expressions for the components of the value. */
  public List<Expr<?>> with(List<Expr<?>> args, Term value, Type type) {
    List<Expr<?>> all = new ArrayList<>(args);
    add(value, type, all);
    return all;
  }

  /**
   * Returns a formula that is true if the value has the structure of the given type. This check is needed because
   * {@link #with} ignores any extra components of the value.
   */
  BoolExpr fits(Term term, Type type) {
    if (term instanceof Union union) {
      return logic.choose(union.hasName(), fits(union.name(), type), fits(union.other(), type));
    } else if (type instanceof Type.Union union) {
      return term.isName() ? logic.yes : fits(term, union.other());
    } else if (type == Basic.ANY || term.isName() != type.isName()) {
      return logic.no;
    } else if (term instanceof Tuple tuple && type instanceof Type.Tuple types
        && tuple.parts().size() == types.parts().size()) {
      return logic.and(
          IntStream.range(0, types.parts().size()).mapToObj(i -> fits(tuple.parts().get(i), types.parts().get(i))));
    } else if (term instanceof SetTerm set && type instanceof Type.SetOf sets) {
      return set.element().general().equals(sets.element()) ? logic.yes
          : set.each().apply(element -> fits(element, sets.element()));
    }
    return term instanceof RecordTerm record && type instanceof Type.RecordOf types ? fits(record, types) : logic.yes;
  }

  private BoolExpr fits(RecordTerm record, Type.RecordOf types) {
    return logic.and(Stream.concat(
        types.types().keySet().stream().filter(name -> !types.optional().contains(name))
            .map(name -> record.fields().containsKey(name) ? record.fields().get(name).present() : logic.no),
        record.fields().entrySet().stream().map(entry -> {
          Type of = types.types().get(entry.getKey());
          Field field = entry.getValue();
          return logic.implies(field.present(), of == null ? logic.no : fits(field.value(), of));
        })));
  }

  /**
   * Returns a constraint for an optional component of a quantified variable, such as a record field: if absent, the
   * component equals a default value. It can then be passed to a Z3 function without an if-then-else.
   */
  BoolExpr normal(Field part) {
    quantified.put(part.present(), part);
    return logic.or(part.present(), logic.equal(part.value(), defaultValue(logic.typeOf(part.value()))));
  }

  private void add(Term term, Type type, List<Expr<?>> args) {
    if (type instanceof Type.Union types) {
      Union union = logic.union(term);
      args.add(union.hasName());
      addOptional(union.name() == null ? null : new Field(union.name(), union.hasName()), types.name(), args);
      addOptional(union.other() == null ? null : new Field(union.other(), logic.not(union.hasName())), types.other(),
          args);
    } else if (term instanceof Union union) {
      add(type.isName() ? logic.ite(union.hasName(), union.name(), logic.unspecified(type))
          : logic.withoutName(union), type, args);
    } else if (term instanceof BoolTerm bool && type == Basic.BOOLEAN) {
      args.add(bool.value());
    } else if (term instanceof IntTerm number && type == Basic.INTEGER) {
      args.add(number.value());
    } else if (term.isName() && type.isName()) {
      args.add(logic.atom(term, type));
    } else if (term instanceof Tuple tuple && type instanceof Type.Tuple types
        && tuple.parts().size() == types.parts().size()) {
      for (int i = 0; i < types.parts().size(); i++) {
        add(tuple.parts().get(i), types.parts().get(i), args);
      }
    } else if (term instanceof RecordTerm record && type instanceof Type.RecordOf types) {
      types.types().forEach((name, of) -> add(record.fields().get(name), of, types.optional().contains(name), args));
    } else if (term instanceof SetTerm set && type instanceof Type.SetOf sets) {
      args.addAll(logic.subsets.arguments(set, sets.element()));
    } else {
      throw new Untranslatable("uses a value of " + logic.typeOf(term) + " as an element or argument among " + type);
    }
  }

  private void add(Field field, Type type, boolean isOptional, List<Expr<?>> args) {
    if (isOptional) {
      args.add(field == null ? logic.no : field.present());
      addOptional(field, type, args);
    } else {
      add(field == null ? defaultValue(type) : field.value(), type, args);
    }
  }

  /** Appends an optional component, such as a record field, to the Z3 arguments. Uses a default if it is absent. */
  private void addOptional(Field part, Type type, List<Expr<?>> args) {
    add(part == null ? defaultValue(type) : part.equals(quantified.get(part.present())) ? part.value()
        : logic.ite(part.present(), part.value(), defaultValue(type)), type, args);
  }

  private Term defaultValue(Type type) {
    // Use 0 instead of an arbitrary integer, because SmallCount computes set sizes by enumerating small integers.
    return type == Basic.INTEGER ? new IntTerm(logic.z3.mkInt(0)) : logic.named(NOTHING, type, List.of());
  }
}
