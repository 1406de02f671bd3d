package dev.rollcall.conformance.prove.translate;

import dev.rollcall.conformance.prove.translate.Scope.Substitution;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Searches a formula, and the definitions that it uses, for a matching subexpression. Not thread-safe. */
public final class ExpressionFinder {
  private final Predicate<Expression> wanted;
  private final Map<Symbol, Boolean> definitions = new HashMap<>();

  public ExpressionFinder(Predicate<Expression> wanted) {
    this.wanted = wanted;
  }

  public static ExpressionFinder forVariables() {
    return new ExpressionFinder(part -> part instanceof Use use && use.symbol().kind() == Symbol.Kind.VARIABLE);
  }

  public boolean in(Expression formula, Scope scope) {
    if (formula instanceof Use use && Scope.find(scope, use.symbol()) instanceof Substitution alias
        && in(alias.expression(), alias.scope())) {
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
