package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.prove.Term.Field;
import dev.rollcall.conformance.prove.Term.Fields;
import dev.rollcall.conformance.prove.Term.Truth;
import dev.rollcall.conformance.prove.Term.Tuple;
import dev.rollcall.conformance.prove.Term.Union;
import dev.rollcall.conformance.prove.Term.Whole;
import dev.rollcall.conformance.prove.Type.Basic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Takes values apart into the arguments of Z3's functions, so that equal values have equal arguments. A part that a
 * value lacks, such as an optional field, is passed as a fixed value. Not thread-safe.
 */
final class Arguments {
  private static final String NOTHING = "#nothing";

  private final Logic logic;
  /** Optional parts of the values over which quantifiers range, by the condition under which they are present. */
  private final Map<BoolExpr, Field> ranging = new HashMap<>();

  Arguments(Logic logic) {
    this.logic = logic;
  }

  /** Returns the arguments with those of one more value. */
  List<Expr<?>> with(List<Expr<?>> args, Term value, Type type) {
    List<Expr<?>> all = new ArrayList<>(args);
    add(value, type, all);
    return all;
  }

  /** Returns that a value has the shape of this type: {@link #with} looks at no other parts. */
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
    } else if (term instanceof Container set && type instanceof Type.SetOf sets) {
      return set.element().general().equals(sets.element()) ? logic.yes
          : set.each().apply(element -> fits(element, sets.element()));
    }
    return term instanceof Fields record && type instanceof Type.Fields types ? fits(record, types) : logic.yes;
  }

  private BoolExpr fits(Fields record, Type.Fields types) {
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
   * Returns that an optional part of a quantifier's variable has the fixed value where it is absent. Z3 then sees the
   * variable's parts as they are.
   */
  BoolExpr normal(Field part) {
    ranging.put(part.present(), part);
    return logic.or(part.present(), logic.equal(part.value(), nothing(logic.typeOf(part.value()))));
  }

  private void add(Term term, Type type, List<Expr<?>> args) {
    if (type instanceof Type.Union types) {
      Union union = logic.union(term);
      args.add(union.hasName());
      addOptional(union.name() == null ? null : new Field(union.name(), union.hasName()), types.name(), args);
      addOptional(union.other() == null ? null : new Field(union.other(), logic.not(union.hasName())), types.other(),
          args);
    } else if (term instanceof Union union) {
      add(type.isName() ? logic.either(union.hasName(), union.name(), logic.unspecified(type))
          : logic.withoutName(union), type, args);
    } else if (term instanceof Truth truth && type == Basic.BOOLEAN) {
      args.add(truth.value());
    } else if (term instanceof Whole number && type == Basic.INTEGER) {
      args.add(number.value());
    } else if (term.isName() && type.isName()) {
      args.add(logic.atom(term, type));
    } else if (term instanceof Tuple tuple && type instanceof Type.Tuple types
        && tuple.parts().size() == types.parts().size()) {
      for (int i = 0; i < types.parts().size(); i++) {
        add(tuple.parts().get(i), types.parts().get(i), args);
      }
    } else if (term instanceof Fields record && type instanceof Type.Fields types) {
      types.types().forEach((name, of) -> add(record.fields().get(name), of, types.optional().contains(name), args));
    } else if (term instanceof Container set && type instanceof Type.SetOf sets) {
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
      add(field == null ? nothing(type) : field.value(), type, args);
    }
  }

  /** @param part null if it is absent */
  private void addOptional(Field part, Type type, List<Expr<?>> args) {
    add(part == null ? nothing(type) : part.equals(ranging.get(part.present())) ? part.value()
        : logic.either(part.present(), part.value(), nothing(type)), type, args);
  }

  private Term nothing(Type type) {
    // SmallCount tries only small numbers.
    return type == Basic.INTEGER ? new Whole(logic.z3.mkInt(0)) : logic.named(NOTHING, type, List.of());
  }
}
