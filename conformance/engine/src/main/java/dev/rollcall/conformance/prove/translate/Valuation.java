package dev.rollcall.conformance.prove.translate;

import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import java.util.Map;

/** The values of the variables in a state; {@code next} is the successor state, or null outside an action. */
public record Valuation(Map<Symbol, Term> values, Valuation next) {
  /** Thrown when a variable is read before the conjunct that assigns it has been translated. */
  public static final class Unassigned extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unassigned(Symbol variable) {
      super(variable.name() + " has no value", null, false, false);
    }
  }

  Term of(Symbol variable) {
    Term value = values.get(variable);
    if (value == null) {
      throw new Unassigned(variable);
    }
    return value;
  }

  Valuation primed() {
    if (next == null) {
      throw new Untranslatable("refers to the next state outside an action");
    }
    return next;
  }
}
