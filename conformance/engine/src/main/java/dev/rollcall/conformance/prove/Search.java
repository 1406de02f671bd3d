package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.prove.Scope.Put;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Looks for a kind of expression in a formula, and in all that its names stand for. Not thread-safe. */
final class Search {
  private final Predicate<Expression> wanted;
  private final Map<Symbol, Boolean> definitions = new HashMap<>();

  Search(Predicate<Expression> wanted) {
    this.wanted = wanted;
  }

  static Search forVariables() {
    return new Search(part -> part instanceof Use use && use.symbol().kind() == Symbol.Kind.VARIABLE);
  }

  boolean in(Expression formula, Scope scope) {
    if (formula instanceof Use use && Scope.find(scope, use.symbol()) instanceof Put put
        && in(put.expression(), put.scope())) {
      return true;
    }
    return wanted.test(formula) || formula instanceof Use use && in(use.symbol())
        || formula.parts().anyMatch(part -> in(part, scope));
  }

  private boolean in(Symbol symbol) {
    Boolean known = definitions.get(symbol);
    if (known == null) {
      known = symbol.body() != null && in(symbol.body(), null);
      definitions.put(symbol, known);
    }
    return known;
  }
}
