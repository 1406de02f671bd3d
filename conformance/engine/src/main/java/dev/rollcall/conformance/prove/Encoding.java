package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Solver;
import dev.rollcall.conformance.prove.Goal.Kind;
import dev.rollcall.conformance.prove.Scope.Put;
import dev.rollcall.conformance.prove.Steps.Assertion;
import dev.rollcall.conformance.prove.Steps.Step;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A spec as Z3 sees it: any state that satisfies the invariants, all steps from it, and what is to hold after them. */
final class Encoding implements AutoCloseable {
  final Context z3 = Solvers.context();
  final Logic logic;
  final Translator translator;
  final List<Goal> goals;
  final List<Step> initial;
  final List<Step> steps;
  final List<Assertion> assertions = new ArrayList<>();
  /** Any state that satisfies the invariants. */
  final Map<Symbol, Term> before;
  final Theory theory;
  private final Set<Goal> unproved;
  /** Whether an invariant declares the type of each variable, and none is a union. */
  private final boolean hasPlainTypes;
  private final List<BoolExpr> hypotheses = new ArrayList<>();
  private final List<Goal> granted = new ArrayList<>();

  /**
   * A goal after a step.
   *
   * @param stronger a formula from which the goal follows, and that Z3 understands sooner; null if there is none
   * @param unknown parts that cannot be said to Z3, with why; the goal is not proved then
   * @param counts whether it counts a set, or quantifies over sets
   * @param isOptional whether TLC may check the goal if it is not proved: existing proofs rely on that for these forms
   */
  record Question(Goal goal, BoolExpr formula, BoolExpr stronger, Map<Place, String> unknown, boolean counts,
      boolean isOptional) {}

  /**
   * @param sorts constant sets with a set that has elements in common with them
   * @param universe of each sort all elements; empty if there may be any number
   */
  Encoding(Spec spec, Map<String, String> sorts, Map<String, List<String>> universe) {
    this(spec, sorts, universe, Set.of());
  }

  /** @param unproved goals that are left to TLC in every step, and so are not assumed */
  Encoding(Spec spec, Map<String, String> sorts, Map<String, List<String>> universe, Set<Goal> unproved) {
    this.unproved = Set.copyOf(unproved);
    this.logic = new Logic(z3, sorts, universe);
    this.theory = new Theory(logic, spec);
    this.translator = theory.translator;
    this.goals = Goal.of(spec);
    this.initial = steps(null, behavior(spec, Kind.INIT, spec.init()), spec);
    List<Put> next = behavior(spec, Kind.STEP, spec.next());
    Map<Symbol, Type> declared =
        theory.declaredTypes(goals.stream().filter(goal -> goal.kind() == Kind.INVARIANT).map(Goal::formula));
    this.hasPlainTypes = declared.keySet().containsAll(spec.variables())
        && declared.values().stream().noneMatch(type -> type.contains(Type.Union.class::isInstance));
    this.before = new Kinds(logic, spec.variables(), declared)
        .anyState(initial, state -> new Steps(translator, state).translatableOf(next, spec.variables()));
    translator.takeUnknown();
    for (Goal goal : goals) {
      if (goal.kind() == Kind.INVARIANT) {
        BoolExpr formula = translator.truth(goal.formula(), null, new Moment(before, null));
        // What is not proved is not taken for granted either.
        if (translator.takeUnknown().isEmpty() && !unproved.contains(goal)) {
          hypotheses.add(formula);
          granted.add(goal);
        }
      }
    }
    if (spec.behavior() != null) {
      requireNoOtherSteps(spec);
    }
    this.steps = steps(before, next, spec);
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
    parts(spec, Kind.STEP).forEach(goal -> {
      Expression unchanged = new Apply("UNCHANGED", List.of(goal.unchanged()), List.of(), goal.formula().at());
      List<Step> still = new Steps(translator, before).of(List.of(new Put(unchanged, null)), Set.of());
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
    List<Put> parts =
        spec.behavior() == null ? List.of() : parts(spec, kind).map(goal -> new Put(goal.formula(), null)).toList();
    if (parts.isEmpty()) {
      throw new Untranslatable("needs INIT and NEXT, or a SPECIFICATION of the form Init /\\ [][Next]_vars");
    }
    return parts;
  }

  private static Stream<Goal> parts(Spec spec, Kind kind) {
    return Goal.ofBehavior(spec.behavior()).stream()
        .filter(goal -> goal.kind() == kind && (kind != Kind.STEP || goal.unchanged() != null));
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
    return step.isInitial();
  }

  /** Returns a solver that gives up after so much work, in Z3's own unit. */
  Solver solver(int most) {
    return Solvers.general(z3, most);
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
          int uses = logic.subsets.uses();
          int mixedUses = logic.mixedUses();
          BoolExpr formula = goal.kind() == Kind.STEP
              ? logic.or(translator.truth(goal.formula(), null, both), isUnchanged(goal, both))
              : translator.truth(goal.formula(), null, after);
          Map<Place, String> unknown = translator.takeUnknown();
          if (unproved.contains(goal)) {
            unknown = Map.of(goal.formula().at(), "is left to TLC");
          }
          boolean counts = logic.subsets.uses() > uses;
          boolean isOptional = counts || goal.isNested() || (hasPlainTypes
              && (logic.mixedUses() > mixedUses || (goal.kind() == Kind.INVARIANT && !isGranted(goal))));
          Question question = new Question(goal, formula, goal.kind() == Kind.STEP ? witnessed(goal, both, step) : null,
              unknown, counts, isOptional);
          Symbol variable = (question.unknown.isEmpty() && !question.counts) || goal.kind() != Kind.INVARIANT ? null
              : Theory.typedVariable(goal.formula());
          return variable == null ? Stream.of(question) : Stream.of(question, hasType(question, variable, step));
        }).toList();
  }

  /** Of what kind a variable is was taken for granted: that is to be proved, if not more. */
  private Question hasType(Question membership, Symbol variable, Step step) {
    BoolExpr formula = logic.hasType(step.values().get(variable), logic.typeOf(before.get(variable)));
    return new Question(membership.goal,
        membership.unknown.isEmpty() ? logic.or(formula, membership.formula) : formula, null, Map.of(), false, false);
  }

  /** Returns a stronger formula, which Z3 understands sooner; null if there is none. */
  private BoolExpr witnessed(Goal goal, Moment moment, Step step) {
    BoolExpr formula = Witnesses.strengthen(translator, goal.formula(), moment, step.choices());
    translator.takeUnknown();
    return formula == null ? null : logic.or(formula, isUnchanged(goal, moment));
  }

  private BoolExpr isUnchanged(Goal goal, Moment step) {
    try {
      return goal.unchanged() == null ? logic.no : logic.equal(translator.value(goal.unchanged(), null, step),
          translator.value(goal.unchanged(), null, step.next()));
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

  /** Returns where a step and a question about it may have other values than in TLA+, with why. */
  Map<Place, String> abstractions(Step step, Question question) {
    return translator.abstractionsIn(Stream.concat(step.conditions().stream(), Stream.of(question.formula)).toList());
  }

  @Override
  public void close() {
    z3.close();
  }
}
