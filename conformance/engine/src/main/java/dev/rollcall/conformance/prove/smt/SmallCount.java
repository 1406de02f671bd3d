package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntSort;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Computes cardinalities by enumeration in a finite universe, so that they are exact in a counterexample. */
final class SmallCount {
  private static final int MIN_INT = -1;
  private static final int MAX_INT = 9;
  private static final int MAX_VALUES = 2000;

  private SmallCount() {}

  /**
   * @param otherwise supplies the set's size if enumeration fails. That happens if there are too many possible
   *     elements, or if an element contains an integer outside the enumerated range
   */
  static Expr<IntSort> of(Logic logic, SetTerm set, Supplier<Expr<IntSort>> otherwise) {
    if (!logic.isBounded()) {
      return otherwise.get();
    }
    record Count(Expr<IntSort> value, BoolExpr isExact) {}
    Count count = logic.binding(set.element(), element -> {
      double values =
          element.parts().stream().mapToDouble(part -> values(logic, part).size()).reduce(1, (a, b) -> a * b);
      if (values == 0 || values > MAX_VALUES) {
        return new Count(logic.z3.mkInt(0), logic.no);
      }
      BoolExpr contains = set.contains().apply(element.value());
      List<BoolExpr> cases = List.of(logic.and(element.isNormal(), contains));
      for (Expr<?> part : element.parts()) {
        cases = cases.stream().flatMap(formula -> values(logic, part).stream()
            .map(value -> (BoolExpr) formula.substitute(part, value).simplify())).toList();
      }
      Stream<BoolExpr> areTried = element.parts().stream().filter(Expr::isInt).map(Logic::number).map(number -> logic
          .and(logic.z3.mkGe(number, logic.z3.mkInt(MIN_INT)), logic.z3.mkLe(number, logic.z3.mkInt(MAX_INT))));
      return new Count(logic.count(cases.stream()), logic.all(element, logic.implies(contains, logic.and(areTried))));
    });
    return count.isExact.equals(logic.yes) ? count.value
        : Logic.number(logic.ite(count.isExact, count.value, otherwise.get()));
  }

  private static List<Expr<?>> values(Logic logic, Expr<?> part) {
    return part.isInt() ? IntStream.rangeClosed(MIN_INT, MAX_INT).<Expr<?>>mapToObj(logic.z3::mkInt).toList()
        : logic.values(part);
  }
}
