package dev.rollcall.conformance.prove.translate;

import com.microsoft.z3.BoolExpr;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Term.Element;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Type;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.translate.Scope.Meaning;
import dev.rollcall.conformance.prove.translate.Scope.Substitution;
import dev.rollcall.conformance.prove.translate.Valuation.Unassigned;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Bound;
import dev.rollcall.conformance.tlc.Expression.Instance;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Symbol.Kind;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.trace.TraceState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Splits a next-state relation or an initial predicate into its branches, as TLC does: each conjunct is either a guard
 * or an assignment to a variable. Not thread-safe.
 */
public final class StepTranslator {
  private final Translator translator;
  private final Logic logic;
  /** The variables before the step; null for initial states. */
  private final Map<Symbol, Term> before;
  private final ExpressionFinder next;
  private final ExpressionFinder asserts = new ExpressionFinder(StepTranslator::isAssert);
  private final List<Assertion> assertions = new ArrayList<>();
  private boolean skipsUntranslatable;

  StepTranslator(Translator translator, Map<Symbol, Term> before) {
    this.translator = translator;
    this.logic = translator.logic;
    this.before = before;
    this.next = before == null ? ExpressionFinder.forVariables() : new ExpressionFinder(
        part -> part instanceof Apply apply && (apply.operator().equals("'") || apply.operator().equals("UNCHANGED")));
  }

  /**
   * A condition that must hold, or TLC reports an error. An Assert requires a true argument, and a CASE requires a
   * matching arm.
   *
   * @param path the path conditions under which TLC evaluates the assertion
   * @param problem the message to report if the assertion is not proved
   */
  public record Assertion(BoolExpr condition, List<BoolExpr> path, boolean isInitial, Place at, String problem) {}

  /**
   * One branch of the next-state relation or the initial predicate, as a symbolic step.
   *
   * @param action the action's definition, or null if the step has no name yet
   * @param choices the values bound by existential quantifiers
   * @param conditions the guards that enable the step
   * @param values the values of the variables after the step
   * @param taken the definitions without parameters that are true for this step
   * @param deferred the conjuncts that use a variable that is not assigned yet
   */
  public record Step(boolean isInitial, Symbol action, List<Term> args, List<Term> choices, List<BoolExpr> conditions,
      Map<Symbol, Term> values, Set<Symbol> taken, List<Substitution> deferred) {
    /** Returns the action's name, or a placeholder if the step is written inline in the next-state relation. */
    public String name() {
      return action == null ? TraceState.NO_ACTION : action.name();
    }

    private Step named(Symbol name, List<Term> arguments) {
      return new Step(isInitial, name, arguments, choices, conditions, values, taken, deferred);
    }

    private Step when(BoolExpr condition) {
      return new Step(isInitial, action, args, choices, with(conditions, condition), values, taken, deferred);
    }

    private Step choosing(Element element) {
      return new Step(isInitial, action, args, with(choices, element.value()), conditions, values, taken, deferred)
          .when(element.condition());
    }

    private Step setting(Symbol variable, Term value) {
      Map<Symbol, Term> all = new HashMap<>(values);
      all.put(variable, value);
      return new Step(isInitial, action, args, choices, conditions, all, taken, deferred);
    }

    private Step taking(Symbol definition) {
      Set<Symbol> all = new HashSet<>(taken);
      all.add(definition);
      return new Step(isInitial, action, args, choices, conditions, values, all, deferred);
    }

    private Step deferring(List<Substitution> formulas) {
      return new Step(isInitial, action, args, choices, conditions, values, taken, formulas);
    }

    private static <T> List<T> with(List<T> list, T last) {
      List<T> all = new ArrayList<>(list);
      all.add(last);
      return all;
    }
  }

  /** Conjoins the formulas and splits the result into branches. Each branch must assign all the given variables. */
  List<Step> of(List<Substitution> formulas, Set<Symbol> variables) {
    Step empty = new Step(before == null, null, List.of(), List.of(), List.of(), Map.of(), Set.of(), List.of());
    List<Step> steps = conjoined(formulas, empty).stream().flatMap(step -> resolveDeferred(step).stream()).toList();
    for (Step step : steps) {
      variables.stream().filter(variable -> !step.values.containsKey(variable)).findFirst().ifPresent(variable -> {
        throw new Untranslatable(
            (step.action == null ? "a step" : step.action) + " leaves " + variable + " without a value");
      });
    }
    return steps;
  }

  /**
   * Like {@link #of}, but skips untranslatable branches. Such branches occur during type inference, while the
   * variables' types are still too narrow.
   */
  List<Step> translatableOf(List<Substitution> formulas, Set<Symbol> variables) {
    skipsUntranslatable = true;
    return of(formulas, variables);
  }

  /** Returns the assertions that {@link #of} encountered. The steps are valid only if no assertion can fail. */
  List<Assertion> assertions() {
    return List.copyOf(assertions);
  }

  /** Translates the conjuncts that were deferred because they use a variable that a later conjunct assigns. */
  private List<Step> resolveDeferred(Step step) {
    if (step.deferred.isEmpty()) {
      return List.of(step);
    }
    return conjoined(step.deferred, step.deferring(List.of())).stream().flatMap(at -> {
      if (at.deferred.size() >= step.deferred.size()) {
        throw new Untranslatable("gives no value to a variable that it uses").at(at.deferred.get(0).expression().at());
      }
      return resolveDeferred(at).stream();
    }).toList();
  }

  private List<Step> conjoined(List<Substitution> formulas, Step step) {
    return conjoined(formulas, step, (formula, at) -> steps(formula.expression(), formula.scope(), at));
  }

  /** Applies each conjunct in turn to a partly built step. Returns several steps if a conjunct has alternatives. */
  private static <T> List<Step> conjoined(List<T> conjuncts, Step step, BiFunction<T, Step, List<Step>> branches) {
    List<Step> steps = List.of(step);
    for (T conjunct : conjuncts) {
      steps = steps.stream().flatMap(at -> branches.apply(conjunct, at).stream()).toList();
    }
    return steps;
  }

  private Valuation valuation(Step step) {
    Valuation after = new Valuation(step.values, null);
    return before == null ? after : new Valuation(before, after);
  }

  private List<Step> steps(Expression formula, Scope scope, Step step) {
    try {
      if (!next.in(formula, scope) && !asserts.in(formula, scope)) {
        return when(translator.bool(formula, scope, valuation(step)), step);
      } else if (formula instanceof Instance instance) {
        instance.substitutes().values().forEach(substitute -> withoutAssert(substitute, scope));
        return steps(instance.body(), Scope.with(scope, instance.substitutes()), step);
      } else if (formula instanceof Use use) {
        return steps(use, scope, step);
      }
      return steps((Apply) formula, scope, step);
    } catch (Untranslatable e) {
      if (skipsUntranslatable) {
        return List.of();
      }
      throw e.at(formula.at());
    } catch (Unassigned e) {
      return List.of(step.deferring(Step.with(step.deferred, new Substitution(formula, scope))));
    }
  }

  private List<Step> when(BoolExpr condition, Step step) {
    return condition.equals(logic.no) ? List.of() : List.of(condition.equals(logic.yes) ? step : step.when(condition));
  }

  private List<Step> steps(Use use, Scope scope, Step step) {
    Symbol symbol = use.symbol();
    use.args().forEach(arg -> withoutAssert(arg, scope));
    Scope home = scope;
    while (Scope.find(home, symbol) instanceof Substitution alias) {
      if (use.args().isEmpty()) {
        return steps(alias.expression(), alias.scope(), step);
      }
      // Resolve an operator argument in the scope that passed it, but evaluate its operands in the current scope.
      symbol = ((Use) alias.expression()).symbol();
      home = alias.scope();
    }
    if (symbol.kind() != Kind.DEFINITION) {
      return when(truth(use, scope, step), step);
    }
    Step named = step;
    if (step.action == null && !isDispatch(symbol.body())) {
      named = step.named(symbol, use.args().stream().map(arg -> displayed(arg, scope, step)).toList());
    }
    return steps(symbol.body(), Scope.with(home, symbol.params(), use.args(), scope),
        scope == null && use.args().isEmpty() ? named.taking(symbol) : named);
  }

  /** Translates an action's argument for display in a counterexample. Operators and actions are shown by name. */
  private Term displayed(Expression arg, Scope scope, Step step) {
    try {
      return translator.value(arg, scope, valuation(step));
    } catch (Untranslatable | Unassigned e) {
      return new Term.NameLiteral(arg instanceof Use use ? use.symbol().name() : "...");
    }
  }

  private BoolExpr truth(Expression formula, Scope scope, Step step) {
    return translator.bool(withoutAssert(formula, scope), scope, valuation(step));
  }

  private Term value(Expression expression, Scope scope, Step step) {
    return translator.value(withoutAssert(expression, scope), scope, valuation(step));
  }

  /** Rejects an Assert nested in an expression, because the conditions under which TLC evaluates it are unknown. */
  private Expression withoutAssert(Expression expression, Scope scope) {
    if (asserts.in(expression, scope)) {
      throw new Untranslatable("uses Assert within an expression: make it a conjunct of the action, or an invariant");
    }
    return expression;
  }

  private static boolean isAssert(Expression formula) {
    return formula instanceof Apply apply && apply.operator().equals("Assert");
  }

  /**
   * Returns whether a formula dispatches to other definitions, as Next does with disjunctions and existential
   * quantifiers. If so, steps are named after those definitions.
   */
  private boolean isDispatch(Expression formula) {
    if (formula instanceof Use use) {
      return use.symbol().kind() == Kind.DEFINITION;
    }
    return formula instanceof Apply apply && switch (apply.operator()) {
      case "\\lor", "$BoundedExists" -> apply.args().stream().anyMatch(this::isDispatch);
      default -> false;
    };
  }

  private List<Step> steps(Apply formula, Scope scope, Step step) {
    List<Expression> args = formula.args();
    switch (formula.operator()) {
      case "\\land" -> {
        return conjoined(args, step, (conjunct, at) -> steps(conjunct, scope, at));
      }
      case "\\lor" -> {
        return args.stream().flatMap(part -> steps(part, scope, step).stream()).toList();
      }
      case "$BoundedExists" -> {
        return exists(formula, scope, step);
      }
      case "$IfThenElse" -> {
        BoolExpr condition = truth(args.get(0), scope, step);
        List<Step> steps = new ArrayList<>();
        when(condition, step).forEach(at -> steps.addAll(steps(args.get(1), scope, at)));
        when(logic.not(condition), step).forEach(at -> steps.addAll(steps(args.get(2), scope, at)));
        return List.copyOf(steps);
      }
      case "$Case" -> {
        return cases(formula, scope, step);
      }
      case "UNCHANGED" -> {
        return unchanged(args.get(0), scope, step);
      }
      case "=" -> {
        Symbol variable = assigned(args.get(0), scope, step);
        if (variable != null) {
          return List.of(step.setting(variable, widened(variable, value(args.get(1), scope, step))));
        }
      }
      case "\\in" -> {
        Symbol variable = assigned(args.get(0), scope, step);
        if (variable != null) {
          SetTerm set = logic.sets.asSet(value(args.get(1), scope, step));
          Element element = set.some().apply(variable.name() + "'");
          return List.of(step.when(element.condition()).setting(variable, widened(variable, element.value())));
        }
      }
      case "Assert" -> {
        assertions.add(new Assertion(truth(args.get(0), scope, step), step.conditions, before == null, formula.at(),
            "has an Assert that does not follow from the invariants: correct it, or add an invariant that implies it"));
        return List.of(step);
      }
      default -> {}
    }
    return when(truth(formula, scope, step), step);
  }

  /**
   * Widens an assigned value such as None to the variable's union type, such as {@code Nat \cup {None}}. The integer
   * alternative is unspecified. This keeps a formula such as {@code busy => x > 0} translatable.
   */
  private Term widened(Symbol variable, Term value) {
    return before != null && before.get(variable) instanceof Term.Union union && value.isName()
        ? new Term.Union(logic.yes, value, logic.unspecified(logic.typeOf(union.other()))) : value;
  }

  private List<Step> cases(Apply formula, Scope scope, Step step) {
    List<Step> steps = new ArrayList<>();
    Step others = step;
    for (Expression pair : formula.args()) {
      List<Expression> parts = ((Apply) pair).args();
      BoolExpr condition = parts.size() == 1 ? logic.yes : truth(parts.get(0), scope, step);
      when(condition, others).forEach(at -> steps.addAll(steps(parts.getLast(), scope, at)));
      if (condition.equals(logic.yes)) {
        return steps;
      }
      others = others.when(logic.not(condition));
    }
    assertions.add(new Assertion(logic.no, others.conditions, before == null, formula.at(),
        "has a CASE of which no arm may be true: add OTHER, or an invariant or ASSUME that implies a condition"));
    return steps;
  }

  private List<Step> exists(Apply formula, Scope scope, Step step) {
    Scope inner = scope;
    Step at = step;
    for (Bound bound : formula.bounds()) {
      if (bound.set() == null) {
        throw new Untranslatable("has an unbounded quantifier");
      }
      SetTerm set = logic.sets.asSet(value(bound.set(), scope, step));
      if (set.element() == Type.Basic.ANY) {
        return List.of();
      }
      for (Symbol name : bound.isTuple() ? bound.names().subList(0, 1) : bound.names()) {
        Element element = set.some().apply(name.name());
        at = at.choosing(element);
        inner =
            bound.isTuple() ? translator.bind(inner, bound, element.value()) : Scope.with(inner, name, element.value());
      }
    }
    return steps(formula.args().get(0), inner, at);
  }

  private List<Step> unchanged(Expression state, Scope scope, Step step) {
    if (state instanceof Apply tuple && tuple.operator().equals("$Tuple")) {
      return conjoined(tuple.args(), step, (part, at) -> unchanged(part, scope, at));
    }
    Symbol variable = variable(state, scope);
    if (variable != null && !step.values.containsKey(variable)) {
      return List.of(step.setting(variable, before.get(variable)));
    } else if (state instanceof Use use && use.symbol().kind() == Kind.DEFINITION && use.args().isEmpty()
        && Scope.find(scope, use.symbol()) == null) {
      return unchanged(use.symbol().body(), scope, step);
    } else if (state instanceof Use use && use.args().isEmpty()
        && Scope.find(scope, use.symbol()) instanceof Substitution alias) {
      return unchanged(alias.expression(), alias.scope(), step);
    } else if (state instanceof Instance instance) {
      return unchanged(instance.body(), Scope.with(scope, instance.substitutes()), step);
    }
    return when(logic.equal(value(state, scope, step), translator.value(state, scope, valuation(step).primed())), step);
  }

  /** Returns the variable that the left-hand side of a conjunct assigns, or null if the conjunct is a guard. */
  private Symbol assigned(Expression left, Scope scope, Step step) {
    if (left instanceof Use use && use.args().isEmpty()
        && Scope.find(scope, use.symbol()) instanceof Substitution alias) {
      return assigned(alias.expression(), alias.scope(), step);
    }
    Expression next = before == null ? left
        : left instanceof Apply primed && primed.operator().equals("'") ? primed.args().get(0) : null;
    Symbol variable = variable(next, scope);
    return variable == null || step.values.containsKey(variable) ? null : variable;
  }

  /** Resolves an expression to a variable, following INSTANCE substitutions. Returns null if it is not a variable. */
  private static Symbol variable(Expression expression, Scope scope) {
    if (!(expression instanceof Use use)) {
      return null;
    }
    Meaning meaning = Scope.find(scope, use.symbol());
    return meaning instanceof Substitution alias ? variable(alias.expression(), alias.scope())
        : meaning == null && use.symbol().kind() == Kind.VARIABLE ? use.symbol() : null;
  }
}
