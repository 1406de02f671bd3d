package dev.rollcall.conformance.prove.translate;

import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import java.util.List;
import java.util.Map;

/** The name bindings in scope for an expression, innermost first. Immutable; null is the empty scope. */
public record Scope(Symbol symbol, Meaning meaning, Scope outer) {
  sealed interface Meaning {}

  record BoundTerm(Term value) implements Meaning {}

  /** An expression that is substituted for a name. Each use of the name evaluates it in the current state. */
  record Substitution(Expression expression, Scope scope) implements Meaning {}

  public static Scope with(Scope outer, Symbol symbol, Term value) {
    return new Scope(symbol, new BoundTerm(value), outer);
  }

  /** Binds parameters to arguments, which are evaluated in the caller's scope. */
  static Scope with(Scope outer, List<Symbol> params, List<Expression> args, Scope callers) {
    Scope inner = outer;
    for (int i = 0; i < params.size(); i++) {
      inner = new Scope(params.get(i), new Substitution(args.get(i), callers), inner);
    }
    return inner;
  }

  static Scope with(Scope outer, Map<Symbol, Expression> substitutes) {
    Scope inner = outer;
    for (Map.Entry<Symbol, Expression> substitute : substitutes.entrySet()) {
      inner = new Scope(substitute.getKey(), new Substitution(substitute.getValue(), outer), inner);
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
