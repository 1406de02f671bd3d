package dev.rollcall.conformance.generated;

import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A temporal formula in two forms: TLA+ text for the engine, and what it requires of a finite behaviour, for the test
 * oracle.
 *
 * @param initially must hold in the initial state
 * @param always must hold in every state
 * @param onSteps must hold on every step; see {@link Expr#primed}
 */
record Property(String text, Expr initially, Expr always, Expr onSteps, boolean hasLiveness) {
  private static final Expr TRUE = Expr.literal(Value.of(true));
  static final Property NONE = new Property("TRUE", TRUE, TRUE, TRUE, false);

  static Property initially(String text, Expr predicate) {
    return new Property(text, predicate, TRUE, TRUE, false);
  }

  static Property always(String text, Expr predicate) {
    return new Property(text, TRUE, predicate, TRUE, false);
  }

  static Property onSteps(String text, Expr action) {
    return new Property(text, TRUE, TRUE, action, false);
  }

  static Property liveness(String text) {
    return new Property(text, TRUE, TRUE, TRUE, true);
  }

  static Property allOf(String text, List<Property> conjuncts) {
    return new Property(text, all(conjuncts, Property::initially), all(conjuncts, Property::always),
        all(conjuncts, Property::onSteps), conjuncts.stream().anyMatch(Property::hasLiveness));
  }

  private static Expr all(List<Property> conjuncts, Function<Property, Expr> part) {
    return conjuncts.stream().map(part).reduce(Expr::and).orElseThrow();
  }

  /** Encloses the formula in a universal quantifier, which distributes over its three parts. */
  Property quantified(String written, UnaryOperator<Expr> forAll) {
    return new Property(written, forAll.apply(initially), forAll.apply(always), forAll.apply(onSteps), hasLiveness);
  }

  Property writtenAs(String equivalent) {
    return new Property(equivalent, initially, always, onSteps, hasLiveness);
  }

  @Override
  public String toString() {
    return text;
  }
}
