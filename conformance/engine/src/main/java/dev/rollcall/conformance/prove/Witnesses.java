package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Bound;
import dev.rollcall.conformance.tlc.Expression.Instance;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import java.util.List;

/**
 * Strengthens a formula about a step: what it claims to exist is something that the step chose. That spares Z3 the
 * search for it. Not thread-safe.
 */
final class Witnesses {
  private final Translator translator;
  private final Logic logic;
  private final Moment moment;
  private final List<Term> choices;

  private Witnesses(Translator translator, Moment moment, List<Term> choices) {
    this.translator = translator;
    this.logic = translator.logic;
    this.moment = moment;
    this.choices = choices;
  }

  /** Returns null if nothing has to exist. */
  static BoolExpr strengthen(Translator translator, Expression formula, Moment moment, List<Term> choices) {
    try {
      return claims(formula, null) ? new Witnesses(translator, moment, choices).stronger(formula, null) : null;
    } catch (Untranslatable e) {
      return null;
    }
  }

  /** Returns whether {@link #stronger} gets to an \E. */
  private static boolean claims(Expression formula, Scope scope) {
    if (formula instanceof Use use) {
      return use.symbol().kind() == Symbol.Kind.DEFINITION && Scope.find(scope, use.symbol()) == null
          && claims(use.symbol().body(), scope);
    } else if (formula instanceof Instance instance) {
      return claims(instance.body(), Scope.with(scope, instance.substitutes()));
    }
    return formula instanceof Apply apply && switch (apply.operator()) {
      case "\\land", "\\lor" -> apply.args().stream().anyMatch(part -> claims(part, scope));
      case "=>" -> claims(apply.args().get(1), scope);
      case "$BoundedForall" -> bindsOne(apply) && claims(apply.args().get(0), scope);
      case "$BoundedExists" -> bindsOne(apply);
      default -> false;
    };
  }

  private static boolean bindsOne(Apply quantifier) {
    return quantifier.bounds().size() == 1 && quantifier.bounds().get(0).names().size() == 1;
  }

  private BoolExpr stronger(Expression formula, Scope scope) {
    if (!claims(formula, scope)) {
      return translator.truth(formula, scope, moment);
    } else if (formula instanceof Use use) {
      return stronger(use.symbol().body(), Scope.with(scope, use.symbol().params(), use.args(), scope));
    } else if (formula instanceof Instance instance) {
      return stronger(instance.body(), Scope.with(scope, instance.substitutes()));
    }
    Apply apply = (Apply) formula;
    List<Expression> args = apply.args();
    return switch (apply.operator()) {
      case "\\land" -> logic.and(args.stream().map(part -> stronger(part, scope)));
      case "\\lor" -> logic.or(args.stream().map(part -> stronger(part, scope)));
      case "=>" -> logic.implies(translator.truth(args.get(0), scope, moment), stronger(args.get(1), scope));
      default -> quantified(apply, scope);
    };
  }

  private BoolExpr quantified(Apply quantifier, Scope scope) {
    Bound bound = quantifier.bounds().get(0);
    Expression body = quantifier.args().get(0);
    Container set = logic.sets.container(translator.value(bound.set(), scope, moment));
    if (quantifier.operator().equals("$BoundedForall")) {
      return set.each().apply(element -> stronger(body, translator.bind(scope, bound, element)));
    }
    return logic.or(choices.stream().filter(choice -> logic.typeOf(choice).equals(set.element()))
        .map(choice -> logic.and(set.contains().apply(choice), stronger(body, translator.bind(scope, bound, choice)))));
  }
}
