package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import java.util.List;
import java.util.Map;

/** The meanings of names where an expression is evaluated, innermost first. Immutable; null is the outermost. */
record Scope(Symbol symbol, Meaning meaning, Scope outer) {
  sealed interface Meaning {}

  record Known(Term value) implements Meaning {}

  /** An expression for which the name is put: what it is depends on the state in which the name is used. */
  record Put(Expression expression, Scope scope) implements Meaning {}

  static Scope with(Scope outer, Symbol symbol, Term value) {
    return new Scope(symbol, new Known(value), outer);
  }

  /** @param callers where the arguments stand */
  static Scope with(Scope outer, List<Symbol> params, List<Expression> args, Scope callers) {
    Scope inner = outer;
    for (int i = 0; i < params.size(); i++) {
      inner = new Scope(params.get(i), new Put(args.get(i), callers), inner);
    }
    return inner;
  }

  static Scope with(Scope outer, Map<Symbol, Expression> substitutes) {
    Scope inner = outer;
    for (Map.Entry<Symbol, Expression> substitute : substitutes.entrySet()) {
      inner = new Scope(substitute.getKey(), new Put(substitute.getValue(), outer), inner);
    }
    return inner;
  }

  static Meaning find(Scope scope, Symbol symbol) {
    for (Scope at = scope; at != null; at = at.outer) {
      if (at.symbol == symbol) {
        return at.meaning;
      }
    }
    return null;
  }
}
