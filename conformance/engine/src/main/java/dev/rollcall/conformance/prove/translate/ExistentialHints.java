package dev.rollcall.conformance.prove.translate;

import com.microsoft.z3.BoolExpr;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Bound;
import dev.rollcall.conformance.tlc.Expression.Instance;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import java.util.List;

/**
 * Strengthens an action property, so that Z3 does not have to search for witnesses. An action chooses values with
 * existential quantifiers, and this class uses those values to instantiate the property's existential quantifiers. Not
 * thread-safe.
 */
final class ExistentialHints {
  private final Translator translator;
  private final Logic logic;
  private final Valuation state;
  private final List<Term> choices;

  private ExistentialHints(Translator translator, Valuation state, List<Term> choices) {
    this.translator = translator;
    this.logic = translator.logic;
    this.state = state;
    this.choices = choices;
  }

  /** Returns the strengthened formula, or null if it has no existential quantifier that can be instantiated. */
  static BoolExpr strengthen(Translator translator, Expression formula, Valuation state, List<Term> choices) {
    try {
      return hasExistential(formula, null) ? new ExistentialHints(translator, state, choices).stronger(formula, null)
          : null;
    } catch (Untranslatable e) {
      return null;
    }
  }

  /** Returns whether the formula has an existential quantifier that {@link #stronger} can instantiate. */
  private static boolean hasExistential(Expression formula, Scope scope) {
    if (formula instanceof Use use) {
      return use.symbol().kind() == Symbol.Kind.DEFINITION && Scope.find(scope, use.symbol()) == null
          && hasExistential(use.symbol().body(), scope);
    } else if (formula instanceof Instance instance) {
      return hasExistential(instance.body(), Scope.with(scope, instance.substitutes()));
    }
    return formula instanceof Apply apply && switch (apply.operator()) {
      case "\\land", "\\lor" -> apply.args().stream().anyMatch(part -> hasExistential(part, scope));
      case "=>" -> hasExistential(apply.args().get(1), scope);
      case "$BoundedForall" -> bindsOne(apply) && hasExistential(apply.args().get(0), scope);
      case "$BoundedExists" -> bindsOne(apply);
      default -> false;
    };
  }

  private static boolean bindsOne(Apply quantifier) {
    return quantifier.bounds().size() == 1 && quantifier.bounds().get(0).names().size() == 1;
  }

  private BoolExpr stronger(Expression formula, Scope scope) {
    if (!hasExistential(formula, scope)) {
      return translator.bool(formula, scope, state);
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
      case "=>" -> logic.implies(translator.bool(args.get(0), scope, state), stronger(args.get(1), scope));
      default -> quantified(apply, scope);
    };
  }

  private BoolExpr quantified(Apply quantifier, Scope scope) {
    Bound bound = quantifier.bounds().get(0);
    Expression body = quantifier.args().get(0);
    SetTerm set = logic.sets.asSet(translator.value(bound.set(), scope, state));
    if (quantifier.operator().equals("$BoundedForall")) {
      return set.each().apply(element -> stronger(body, translator.bind(scope, bound, element)));
    }
    return logic.or(choices.stream().filter(choice -> logic.typeOf(choice).equals(set.element()))
        .map(choice -> logic.and(set.contains().apply(choice), stronger(body, translator.bind(scope, bound, choice)))));
  }
}
