package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import dev.rollcall.conformance.prove.Moment.NoValueYet;
import dev.rollcall.conformance.prove.Scope.Meaning;
import dev.rollcall.conformance.prove.Scope.Put;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.prove.Term.Element;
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
 * Takes a next-state relation apart into the ways to make a step, as TLC does: each conjunct is a condition, or gives a
 * variable its next value. Does the same with an initial condition. Not thread-safe.
 */
final class Steps {
  private final Translator translator;
  private final Logic logic;
  /** The variables before the step; null for initial states. */
  private final Map<Symbol, Term> former;
  private final Search next;
  private final Search asserts = new Search(Steps::isAssert);
  private final List<Assertion> assertions = new ArrayList<>();
  private boolean skipsUntranslatable;

  Steps(Translator translator, Map<Symbol, Term> former) {
    this.translator = translator;
    this.logic = translator.logic;
    this.former = former;
    this.next = former == null ? Search.forVariables() : new Search(
        part -> part instanceof Apply apply && (apply.operator().equals("'") || apply.operator().equals("UNCHANGED")));
  }

  /**
   * A condition without which TLC reports an error: that of an Assert, or that a CASE has a true arm.
   *
   * @param reached the conditions under which TLC gets to it
   * @param problem what is wrong if it is not proved
   */
  record Assertion(BoolExpr condition, List<BoolExpr> reached, boolean isInitial, Place at, String problem) {}

  /**
   * A way to make a step.
   *
   * @param action null as long as it has no name
   * @param args those of the action
   * @param choices what was chosen with \\E
   * @param conditions under which there is such a step
   * @param values of the variables after it
   * @param taken definitions without parameters that are true of it
   */
  record Step(boolean isInitial, Symbol action, List<Term> args, List<Term> choices, List<BoolExpr> conditions,
      Map<Symbol, Term> values, Set<Symbol> taken, List<Put> waiting) {
    /** The action's name; that of the next-state relation is none. */
    String name() {
      return action == null ? TraceState.NO_ACTION : action.name();
    }

    private Step named(Symbol name, List<Term> arguments) {
      return new Step(isInitial, name, arguments, choices, conditions, values, taken, waiting);
    }

    private Step when(BoolExpr condition) {
      return new Step(isInitial, action, args, choices, with(conditions, condition), values, taken, waiting);
    }

    private Step choosing(Element element) {
      return new Step(isInitial, action, args, with(choices, element.value()), conditions, values, taken, waiting)
          .when(element.condition());
    }

    private Step setting(Symbol variable, Term value) {
      Map<Symbol, Term> all = new HashMap<>(values);
      all.put(variable, value);
      return new Step(isInitial, action, args, choices, conditions, all, taken, waiting);
    }

    private Step taking(Symbol definition) {
      Set<Symbol> all = new HashSet<>(taken);
      all.add(definition);
      return new Step(isInitial, action, args, choices, conditions, values, all, waiting);
    }

    private Step waitingFor(List<Put> formulas) {
      return new Step(isInitial, action, args, choices, conditions, values, taken, formulas);
    }

    private static <T> List<T> with(List<T> list, T last) {
      List<T> all = new ArrayList<>(list);
      all.add(last);
      return all;
    }
  }

  /** All ways to make all these formulas true. */
  List<Step> of(List<Put> formulas, Set<Symbol> variables) {
    Step empty = new Step(former == null, null, List.of(), List.of(), List.of(), Map.of(), Set.of(), List.of());
    List<Step> steps = conjoined(formulas, empty).stream().flatMap(step -> finished(step).stream()).toList();
    for (Step step : steps) {
      variables.stream().filter(variable -> !step.values.containsKey(variable)).findFirst().ifPresent(variable -> {
        throw new Untranslatable(
            (step.action == null ? "a step" : step.action) + " leaves " + variable + " without a value");
      });
    }
    return steps;
  }

  /** The same without the ways that cannot be translated, maybe because the types of the variables are too narrow. */
  List<Step> translatableOf(List<Put> formulas, Set<Symbol> variables) {
    skipsUntranslatable = true;
    return of(formulas, variables);
  }

  /** Returns those that {@link #of} has met. Its steps are right only if none of them can fail. */
  List<Assertion> assertions() {
    return List.copyOf(assertions);
  }

  /** Comes back to what needed a value that a later conjunct has given. */
  private List<Step> finished(Step step) {
    if (step.waiting.isEmpty()) {
      return List.of(step);
    }
    return conjoined(step.waiting, step.waitingFor(List.of())).stream().flatMap(at -> {
      if (at.waiting.size() >= step.waiting.size()) {
        throw new Untranslatable("gives no value to a variable that it uses").at(at.waiting.get(0).expression().at());
      }
      return finished(at).stream();
    }).toList();
  }

  private List<Step> conjoined(List<Put> formulas, Step step) {
    return conjoined(formulas, step, (formula, at) -> steps(formula.expression(), formula.scope(), at));
  }

  /** Returns the ways to go on from a step so that all conjuncts are true, given the ways for one. */
  private static <T> List<Step> conjoined(List<T> conjuncts, Step step, BiFunction<T, Step, List<Step>> ways) {
    List<Step> steps = List.of(step);
    for (T conjunct : conjuncts) {
      steps = steps.stream().flatMap(at -> ways.apply(conjunct, at).stream()).toList();
    }
    return steps;
  }

  private Moment moment(Step step) {
    Moment after = new Moment(step.values, null);
    return former == null ? after : new Moment(former, after);
  }

  private List<Step> steps(Expression formula, Scope scope, Step step) {
    try {
      if (!next.in(formula, scope) && !asserts.in(formula, scope)) {
        return when(translator.truth(formula, scope, moment(step)), step);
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
    } catch (NoValueYet e) {
      return List.of(step.waitingFor(Step.with(step.waiting, new Put(formula, scope))));
    }
  }

  private List<Step> when(BoolExpr condition, Step step) {
    return condition.equals(logic.no) ? List.of() : List.of(condition.equals(logic.yes) ? step : step.when(condition));
  }

  private List<Step> steps(Use use, Scope scope, Step step) {
    Symbol symbol = use.symbol();
    use.args().forEach(arg -> withoutAssert(arg, scope));
    Scope home = scope;
    while (Scope.find(home, symbol) instanceof Put put) {
      if (use.args().isEmpty()) {
        return steps(put.expression(), put.scope(), step);
      }
      // An operator that was given as an argument is applied to arguments of here.
      symbol = ((Use) put.expression()).symbol();
      home = put.scope();
    }
    if (symbol.kind() != Kind.DEFINITION) {
      return when(truth(use, scope, step), step);
    }
    Step named = step;
    if (step.action == null && !isChoice(symbol.body())) {
      named = step.named(symbol, use.args().stream().map(arg -> shown(arg, scope, step)).toList());
    }
    return steps(symbol.body(), Scope.with(home, symbol.params(), use.args(), scope),
        scope == null && use.args().isEmpty() ? named.taking(symbol) : named);
  }

  /** Returns an argument of an action for a counterexample. An operator or an action has no value to show. */
  private Term shown(Expression arg, Scope scope, Step step) {
    try {
      return translator.value(arg, scope, moment(step));
    } catch (Untranslatable | NoValueYet e) {
      return new Term.Word(arg instanceof Use use ? use.symbol().name() : "...");
    }
  }

  private BoolExpr truth(Expression formula, Scope scope, Step step) {
    return translator.truth(withoutAssert(formula, scope), scope, moment(step));
  }

  private Term value(Expression expression, Scope scope, Step step) {
    return translator.value(withoutAssert(expression, scope), scope, moment(step));
  }

  /** Within an expression it is not known when TLC evaluates an Assert. */
  private Expression withoutAssert(Expression expression, Scope scope) {
    if (asserts.in(expression, scope)) {
      throw new Untranslatable("uses Assert within an expression: make it a conjunct of the action, or an invariant");
    }
    return expression;
  }

  private static boolean isAssert(Expression formula) {
    return formula instanceof Apply apply && apply.operator().equals("Assert");
  }

  /** Returns whether a definition only chooses between others: then these are the actions. */
  private boolean isChoice(Expression formula) {
    if (formula instanceof Use use) {
      return use.symbol().kind() == Kind.DEFINITION;
    }
    return formula instanceof Apply apply && switch (apply.operator()) {
      case "\\lor", "$BoundedExists" -> apply.args().stream().anyMatch(this::isChoice);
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
        return steps;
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
          return List.of(step.setting(variable, shaped(variable, value(args.get(1), scope, step))));
        }
      }
      case "\\in" -> {
        Symbol variable = assigned(args.get(0), scope, step);
        if (variable != null) {
          Container set = logic.sets.container(value(args.get(1), scope, step));
          Element element = set.some().apply(variable.name() + "'");
          return List.of(step.when(element.condition()).setting(variable, shaped(variable, element.value())));
        }
      }
      case "Assert" -> {
        assertions.add(new Assertion(truth(args.get(0), scope, step), step.conditions, former == null, formula.at(),
            "has an Assert that does not follow from the invariants: correct it, or add an invariant that implies it"));
        return List.of(step);
      }
      default -> {}
    }
    return when(truth(formula, scope, step), step);
  }

  /** A variable in {@code Nat \cup {None}} has some number even where it is None: {@code busy => x > 0} needs one. */
  private Term shaped(Symbol variable, Term value) {
    return former != null && former.get(variable) instanceof Term.Union union && value.isName()
        ? new Term.Union(logic.yes, value, logic.unspecified(logic.typeOf(union.other()))) : value;
  }

  private List<Step> cases(Apply formula, Scope scope, Step step) {
    List<Step> steps = new ArrayList<>();
    Step others = step;
    for (Expression pair : formula.args()) {
      List<Expression> parts = ((Apply) pair).args();
      BoolExpr condition = parts.size() == 1 ? logic.yes : truth(parts.get(0), scope, step);
      when(condition, others).forEach(at -> steps.addAll(steps(parts.get(parts.size() - 1), scope, at)));
      if (condition.equals(logic.yes)) {
        return steps;
      }
      others = others.when(logic.not(condition));
    }
    assertions.add(new Assertion(logic.no, others.conditions, former == null, formula.at(),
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
      Container set = logic.sets.container(value(bound.set(), scope, step));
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
      return List.of(step.setting(variable, former.get(variable)));
    } else if (state instanceof Use use && use.symbol().kind() == Kind.DEFINITION && use.args().isEmpty()
        && Scope.find(scope, use.symbol()) == null) {
      return unchanged(use.symbol().body(), scope, step);
    } else if (state instanceof Use use && use.args().isEmpty() && Scope.find(scope, use.symbol()) instanceof Put put) {
      return unchanged(put.expression(), put.scope(), step);
    } else if (state instanceof Instance instance) {
      return unchanged(instance.body(), Scope.with(scope, instance.substitutes()), step);
    }
    return when(logic.equal(value(state, scope, step), translator.value(state, scope, moment(step).primed())), step);
  }

  /** Returns the variable to which a conjunct gives its value here; null if it gives none. */
  private Symbol assigned(Expression left, Scope scope, Step step) {
    if (left instanceof Use use && use.args().isEmpty() && Scope.find(scope, use.symbol()) instanceof Put put) {
      return assigned(put.expression(), put.scope(), step);
    }
    Expression next = former == null ? left
        : left instanceof Apply primed && primed.operator().equals("'") ? primed.args().get(0) : null;
    Symbol variable = variable(next, scope);
    return variable == null || step.values.containsKey(variable) ? null : variable;
  }

  /**
   * Returns the variable that an expression is, maybe under another name in an instantiated module; null if it is none.
   */
  private static Symbol variable(Expression expression, Scope scope) {
    if (!(expression instanceof Use use)) {
      return null;
    }
    Meaning meaning = Scope.find(scope, use.symbol());
    return meaning instanceof Put put ? variable(put.expression(), put.scope())
        : meaning == null && use.symbol().kind() == Kind.VARIABLE ? use.symbol() : null;
  }
}
