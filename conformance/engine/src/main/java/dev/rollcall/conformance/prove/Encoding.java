package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import dev.rollcall.conformance.prove.Goal.Kind;
import dev.rollcall.conformance.prove.Scope.Put;
import dev.rollcall.conformance.prove.Steps.Assertion;
import dev.rollcall.conformance.prove.Steps.Step;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Instance;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A spec as Z3 sees it: any state that satisfies the invariants, all steps from it, and what is to hold after them. */
final class Encoding implements AutoCloseable {
  final Context z3 = new Context();
  final Logic logic;
  final Translator translator;
  final List<Goal> goals = new ArrayList<>();
  final List<Step> initial;
  final List<Step> steps;
  final List<Assertion> assertions = new ArrayList<>();
  /** Any state that satisfies the invariants. */
  final Map<Symbol, Term> before;
  private final Theory theory;
  private final List<BoolExpr> hypotheses = new ArrayList<>();
  private final List<Goal> granted = new ArrayList<>();

  /**
   * A goal after a step.
   *
   * @param stronger a formula from which the goal follows, and that Z3 understands sooner; null if there is none
   * @param unknown parts that cannot be said to Z3, with why; the goal is not proved then
   */
  record Question(Goal goal, BoolExpr formula, BoolExpr stronger, Map<Place, String> unknown) {}

  /**
   * @param sorts constant sets with a set that has elements in common with them
   * @param universe of each sort all elements; empty if there may be any number
   */
  Encoding(Spec spec, Map<String, String> sorts, Map<String, List<String>> universe) {
    this(spec, sorts, universe, Set.of());
  }

  /** @param unproved where parts of invariants stand that are not taken for granted */
  Encoding(Spec spec, Map<String, String> sorts, Map<String, List<String>> universe, Set<Place> unproved) {
    this.logic = new Logic(z3, sorts, universe);
    this.theory = new Theory(logic, spec);
    this.translator = theory.translator;
    spec.invariants().forEach(name -> goals.addAll(Goal.ofInvariant(name)));
    spec.properties().forEach(name -> goals.addAll(Goal.ofBehavior(name)));
    this.before = theory.anyState(goals.stream()
        .filter(goal -> goal.kind() == Kind.INVARIANT && goal.scope() == null).map(Goal::formula));
    for (Goal goal : goals) {
      if (goal.kind() == Kind.INVARIANT) {
        BoolExpr formula = translator.truth(goal.formula(), goal.scope(), new Moment(before, null));
        // What is not proved is not taken for granted either.
        if (translator.takeUnknown().isEmpty() && !unproved.contains(goal.formula().at())) {
          hypotheses.add(formula);
          granted.add(goal);
        }
      }
    }
    if (spec.behavior() != null) {
      requireNoOtherSteps(spec);
    }
    this.initial = steps(null, behavior(spec, Kind.INIT, spec.init()), spec);
    this.steps = steps(before, behavior(spec, Kind.STEP, spec.next()), spec);
    translator.takeUnknown();
  }

  private List<Step> steps(Map<Symbol, Term> former, List<Put> formulas, Spec spec) {
    Steps ways = new Steps(translator, former);
    List<Step> all = ways.of(formulas, spec.variables());
    assertions.addAll(ways.assertions());
    return all;
  }

  /** In {@code [][Next]_v}, v has to be all variables: others might change at any time. */
  private void requireNoOtherSteps(Spec spec) {
    Goal.ofBehavior(spec.behavior()).stream().filter(goal -> goal.kind() == Kind.STEP).forEach(goal -> {
      Expression unchanged = new Apply("UNCHANGED", List.of(goal.unchanged()), List.of(), goal.formula().at());
      List<Step> still = new Steps(translator, before).of(List.of(new Put(unchanged, goal.scope())), Set.of());
      spec.variables().stream().filter(variable -> !still.get(0).values().containsKey(variable)).findFirst()
          .ifPresent(variable -> {
            throw new Untranslatable("lets " + variable + " change at any time: it is missing in the v of [][Next]_v")
                .at(goal.unchanged().at());
          });
    });
  }

  /**
   * Other parts of a specification, such as fairness, only exclude behaviors: what is proved without them holds with
   * them.
   */
  private static List<Put> behavior(Spec spec, Kind kind, Symbol named) {
    if (named != null) {
      return List.of(new Put(named.body(), null));
    }
    List<Put> parts = spec.behavior() == null ? List.of() : Goal.ofBehavior(spec.behavior()).stream()
        .filter(goal -> goal.kind() == kind).map(goal -> new Put(goal.formula(), goal.scope())).toList();
    if (parts.isEmpty()) {
      throw new Untranslatable("needs INIT and NEXT, or a SPECIFICATION of the form Init /\\ [][Next]_vars");
    }
    return parts;
  }

  /** Returns whether a part of an invariant is taken for granted before each step. */
  boolean isGranted(Goal goal) {
    return granted.contains(goal);
  }

  /** Returns all ways to begin, then all steps from {@link #before}. */
  List<Step> initialAndSteps() {
    return Stream.concat(initial.stream(), steps.stream()).toList();
  }

  boolean isInitial(Step step) {
    return initial.contains(step);
  }

  /** Returns a solver that gives up at a limit, which Z3 knows under this name. */
  Solver solver(String limit, int most) {
    Solver solver = z3.mkSolver();
    Params params = z3.mkParams();
    params.add(limit, most);
    solver.setParameters(params);
    return solver;
  }

  /** Returns all that is to hold after a step. */
  List<Question> questions(Step step) {
    return questions(step, goal -> true);
  }

  List<Question> questions(Step step, Predicate<Goal> wanted) {
    Moment after = new Moment(step.values(), null);
    translator.assume(step.taken());
    return goals.stream().filter(wanted)
        .filter(goal -> goal.kind() == Kind.INVARIANT || goal.kind() == (isInitial(step) ? Kind.INIT : Kind.STEP))
        .flatMap(goal -> {
          Moment both = new Moment(before, after);
          BoolExpr formula = goal.kind() == Kind.STEP
              ? logic.or(translator.truth(goal.formula(), goal.scope(), both), isUnchanged(goal, both))
              : translator.truth(goal.formula(), goal.scope(), after);
          Map<Place, String> unknown = translator.takeUnknown();
          Question question =
              new Question(goal, formula, goal.kind() == Kind.STEP ? witnessed(goal, both, step) : null, unknown);
          Symbol variable = question.unknown.isEmpty() || goal.kind() != Kind.INVARIANT || goal.scope() != null ? null
              : Theory.typedVariable(goal.formula());
          return variable == null ? Stream.of(question) : Stream.of(question, hasType(goal, variable, step));
        }).toList();
  }

  /** Of what kind a variable is was taken for granted: that is to be proved, if not more. */
  private Question hasType(Goal goal, Symbol variable, Step step) {
    BoolExpr formula = logic.hasType(step.values().get(variable), logic.typeOf(before.get(variable)));
    return new Question(goal, formula, null, Map.of());
  }

  /**
   * Returns a stronger formula, which Z3 understands sooner: what exists is something that the step chose. Null if
   * nothing has to exist.
   */
  private BoolExpr witnessed(Goal goal, Moment moment, Step step) {
    BoolExpr formula = witnessed(goal.formula(), goal.scope(), moment, step.choices());
    translator.takeUnknown();
    return formula == null ? null : logic.or(formula, isUnchanged(goal, moment));
  }

  private BoolExpr witnessed(Expression formula, Scope scope, Moment moment, List<Term> choices) {
    if (formula instanceof Use use && use.symbol().kind() == Symbol.Kind.DEFINITION
        && Scope.find(scope, use.symbol()) == null) {
      return witnessed(use.symbol().body(), Scope.with(scope, use.symbol().params(), use.args(), scope), moment,
          choices);
    } else if (formula instanceof Instance instance) {
      return witnessed(instance.body(), Scope.with(scope, instance.substitutes()), moment, choices);
    } else if (formula instanceof Apply either && either.operator().equals("\\lor")) {
      List<BoolExpr> parts = either.args().stream().map(part -> witnessed(part, scope, moment, choices)).toList();
      return parts.stream().allMatch(Objects::isNull) ? null : logic.or(IntStream.range(0, parts.size())
          .mapToObj(i -> parts.get(i) != null ? parts.get(i) : translator.truth(either.args().get(i), scope, moment)));
    } else if (formula instanceof Apply exists && exists.operator().equals("$BoundedExists")
        && exists.bounds().size() == 1 && exists.bounds().get(0).names().size() == 1) {
      Container set = Sets.container(translator.value(exists.bounds().get(0).set(), scope, moment));
      return logic.or(choices.stream().filter(choice -> logic.typeOf(choice).equals(set.element())).map(choice -> {
        Scope inner = Translator.bind(scope, exists.bounds().get(0), choice);
        BoolExpr body = witnessed(exists.args().get(0), inner, moment, choices);
        return logic.and(set.contains().apply(choice),
            body == null ? translator.truth(exists.args().get(0), inner, moment) : body);
      }));
    }
    return null;
  }

  private BoolExpr isUnchanged(Goal goal, Moment step) {
    try {
      return logic.equal(translator.value(goal.unchanged(), goal.scope(), step),
          translator.value(goal.unchanged(), goal.scope(), step.next()));
    } catch (Untranslatable e) {
      return logic.no;
    }
  }

  /** Returns whether a question needs no proof: it is true anyway, or nothing of it has changed. */
  boolean isPlain(Step step, Question question) {
    return question.formula.equals(logic.yes) || !isInitial(step) && hypotheses.contains(question.formula);
  }

  /** Returns what is known before and of a step. To be asked after all questions about it: they bring up words. */
  List<BoolExpr> known(Step step) {
    return known(isInitial(step), step.conditions());
  }

  /** Returns what is known of the constants and, unless it is about an initial state, of the state before. */
  List<BoolExpr> known(boolean isInitial, List<BoolExpr> conditions) {
    List<BoolExpr> all = new ArrayList<>(theory.facts());
    if (!isInitial) {
      all.addAll(hypotheses);
    }
    all.addAll(conditions);
    return all;
  }

  @Override
  public void close() {
    z3.close();
  }
}
