package dev.rollcall.conformance.prove.translate;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.Solvers;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Type;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.translate.ProofGoal.Kind;
import dev.rollcall.conformance.prove.translate.Scope.Substitution;
import dev.rollcall.conformance.prove.translate.StepTranslator.Assertion;
import dev.rollcall.conformance.prove.translate.StepTranslator.Step;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.trace.TraceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A specification in Z3: an arbitrary state that satisfies the invariants, its steps, and the proof obligations. */
public final class Encoding implements AutoCloseable {
  public final Context z3 = Solvers.context();
  public final Logic logic;
  public final Translator translator;
  final List<ProofGoal> goals;
  public final List<Step> initial;
  public final List<Step> steps;
  public final List<Assertion> assertions = new ArrayList<>();
  /** An arbitrary state that satisfies the invariants. */
  public final Map<Symbol, Term> before;
  public final Theory theory;
  private final Spec spec;
  private final Set<ProofGoal> unproved;
  /** True if the invariants declare every variable's type, and use no union type such as "integer or None". */
  private final boolean hasPlainTypes;
  private final List<BoolExpr> hypotheses = new ArrayList<>();
  private final List<ProofGoal> assumed = new ArrayList<>();

  /**
   * The formula to prove for one goal and one step.
   *
   * @param stronger a formula that implies the goal and is easier for Z3, or null
   * @param unknown the location of each untranslatable subformula, with the reason; any entry leaves the goal unproved
   * @param counts whether the goal uses Cardinality or quantifies over sets
   * @param isOptional whether the goal falls back to TLC if Z3 cannot prove it; existing proofs would fail without this
   *     fallback
   */
  public record Obligation(ProofGoal goal, BoolExpr formula, BoolExpr stronger, Map<Place, String> unknown,
      boolean counts, boolean isOptional) {}

  /**
   * @param sorts maps overlapping constant sets to the sort that they share
   * @param universe the elements of each sort for a bounded search; empty if the sorts are unbounded
   */
  public Encoding(Spec spec, Map<String, String> sorts, Map<String, List<String>> universe) {
    this(spec, sorts, universe, Set.of());
  }

  /** @param unproved the goals that are left for TLC to check, and so are omitted from the induction hypothesis */
  public Encoding(Spec spec, Map<String, String> sorts, Map<String, List<String>> universe, Set<ProofGoal> unproved) {
    this.spec = spec;
    this.unproved = Set.copyOf(unproved);
    this.logic = new Logic(z3, sorts, universe);
    this.theory = new Theory(logic, spec);
    this.translator = theory.translator;
    this.goals = ProofGoal.of(spec);
    this.initial = steps(null, behavior(spec, Kind.INIT, spec.init()));
    List<Substitution> next = behavior(spec, Kind.STEP, spec.next());
    Map<Symbol, Type> declared =
        theory.declaredTypes(goals.stream().filter(goal -> goal.kind() == Kind.INVARIANT).map(ProofGoal::formula));
    this.hasPlainTypes = declared.keySet().containsAll(spec.variables())
        && declared.values().stream().noneMatch(type -> type.contains(Type.Union.class::isInstance));
    this.before = new TypeInference(logic, spec.variables(), declared)
        .anyState(initial, state -> new StepTranslator(translator, state).translatableOf(next, spec.variables()));
    translator.takeUnknown();
    for (ProofGoal goal : goals) {
      if (goal.kind() == Kind.INVARIANT) {
        BoolExpr formula = translator.bool(goal.formula(), null, new Valuation(before, null));
        // An invariant that will not be proved must not be assumed.
        if (translator.takeUnknown().isEmpty() && !unproved.contains(goal)) {
          hypotheses.add(formula);
          assumed.add(goal);
        }
      }
    }
    if (spec.behavior() != null) {
      requireNoOtherSteps();
    }
    this.steps = steps(before, next);
    translator.takeUnknown();
  }

  private List<Step> steps(Map<Symbol, Term> from, List<Substitution> formulas) {
    StepTranslator splitter = new StepTranslator(translator, from);
    List<Step> all = splitter.of(formulas, spec.variables());
    assertions.addAll(splitter.assertions());
    return all;
  }

  /**
   * Requires the subscript of {@code [][Next]_v} to list all variables. An omitted variable could change at any time.
   */
  private void requireNoOtherSteps() {
    parts(spec, Kind.STEP).forEach(goal -> {
      Expression unchanged = new Apply("UNCHANGED", List.of(goal.unchanged()), List.of(), goal.formula().at());
      List<Step> stuttering = new StepTranslator(translator, before)
          .of(List.of(new Substitution(unchanged, null)), Set.of());
      spec.variables().stream().filter(variable -> !stuttering.get(0).values().containsKey(variable)).findFirst()
          .ifPresent(variable -> {
            throw new Untranslatable("lets " + variable + " change at any time: it is missing in the v of [][Next]_v")
                .at(goal.unchanged().at());
          });
    });
  }

  /** Returns the initial predicate or next-state relation. Ignoring fairness is sound: it only removes behaviors. */
  private static List<Substitution> behavior(Spec spec, Kind kind, Symbol named) {
    if (named != null) {
      return List.of(new Substitution(named.body(), null));
    }
    List<Substitution> parts =
        spec.behavior() == null ? List.of() : parts(spec, kind).map(goal -> new Substitution(goal.formula(), null))
            .toList();
    if (parts.isEmpty()) {
      throw new Untranslatable("needs INIT and NEXT, or a SPECIFICATION of the form Init /\\ [][Next]_vars");
    }
    return parts;
  }

  private static Stream<ProofGoal> parts(Spec spec, Kind kind) {
    return ProofGoal.ofBehavior(spec.behavior()).stream()
        .filter(goal -> goal.kind() == kind && (kind != Kind.STEP || goal.unchanged() != null));
  }

  /** Returns whether the goal is part of the induction hypothesis. */
  public boolean isAssumed(ProofGoal goal) {
    return assumed.contains(goal);
  }

  /** Returns the name of a step's action. A step written inline is named after the next-state relation. */
  public String actionName(Step step) {
    if (step.isInitial()) {
      return TraceState.INIT;
    } else if (step.action() != null) {
      return step.name();
    }
    return spec.next() != null ? spec.next().name() : ProofGoal.ofBehavior(spec.behavior()).stream()
        .filter(goal -> goal.kind() == ProofGoal.Kind.STEP && goal.formula() instanceof Use)
        .map(goal -> ((Use) goal.formula()).symbol()).findFirst().orElse(spec.behavior()).name();
  }

  /** Returns the branches of the initial predicate, followed by the steps from {@link #before}. */
  public List<Step> initialAndSteps() {
    return Stream.concat(initial.stream(), steps.stream()).toList();
  }

  public List<Obligation> obligations(Step step) {
    return obligations(step, goal -> true);
  }

  public List<Obligation> obligations(Step step, Predicate<ProofGoal> wanted) {
    Valuation after = new Valuation(step.values(), null);
    translator.assume(step.taken());
    return goals.stream().filter(wanted)
        .filter(goal -> goal.kind() == Kind.INVARIANT || goal.kind() == (step.isInitial() ? Kind.INIT : Kind.STEP))
        .flatMap(goal -> {
          Valuation both = new Valuation(before, after);
          int uses = logic.subsets.uses();
          int mixedUses = logic.mixedUses();
          BoolExpr formula = goal.kind() == Kind.STEP
              ? logic.or(translator.bool(goal.formula(), null, both), isUnchanged(goal, both))
              : translator.bool(goal.formula(), null, after);
          Map<Place, String> unknown = translator.takeUnknown();
          if (unproved.contains(goal)) {
            unknown = Map.of(goal.formula().at(), "is left to TLC");
          }
          boolean counts = logic.subsets.uses() > uses;
          boolean isOptional = counts || goal.isNested() || (hasPlainTypes
              && (logic.mixedUses() > mixedUses || (goal.kind() == Kind.INVARIANT && !isAssumed(goal))));
          Obligation obligation = new Obligation(goal, formula, goal.kind() == Kind.STEP
              ? strengthened(goal, both, step) : null,
              unknown, counts, isOptional);
          Symbol variable = (obligation.unknown.isEmpty() && !obligation.counts) || goal.kind() != Kind.INVARIANT ? null
              : Theory.typedVariable(goal.formula());
          return variable == null ? Stream.of(obligation) : Stream.of(obligation, hasType(obligation, variable, step));
        }).toList();
  }

  /**
   * Returns the obligation that a step preserves a variable's type. The encoding relies on that type, so the obligation
   * cannot fall back to TLC.
   */
  private Obligation hasType(Obligation membership, Symbol variable, Step step) {
    BoolExpr formula = logic.hasType(step.values().get(variable), logic.typeOf(before.get(variable)));
    return new Obligation(membership.goal,
        membership.unknown.isEmpty() ? logic.or(formula, membership.formula) : formula, null, Map.of(), false, false);
  }

  /** Returns a formula that implies the goal and is easier for Z3, or null if there is none. */
  private BoolExpr strengthened(ProofGoal goal, Valuation state, Step step) {
    BoolExpr formula = ExistentialHints.strengthen(translator, goal.formula(), state, step.choices());
    translator.takeUnknown();
    return formula == null ? null : logic.or(formula, isUnchanged(goal, state));
  }

  private BoolExpr isUnchanged(ProofGoal goal, Valuation step) {
    try {
      return goal.unchanged() == null ? logic.no : logic.equal(translator.value(goal.unchanged(), null, step),
          translator.value(goal.unchanged(), null, step.next()));
    } catch (Untranslatable e) {
      return logic.no;
    }
  }

  /** Returns whether an obligation needs no solver, because it is TRUE or identical to an induction hypothesis. */
  public boolean isTrivial(Step step, Obligation obligation) {
    return obligation.formula.equals(logic.yes) || !step.isInitial() && hypotheses.contains(obligation.formula);
  }

  /**
   * Returns the premises for a step. Create the step's proof obligations first: they may introduce strings and model
   * values that the premises must cover.
   */
  public List<BoolExpr> premises(Step step) {
    return premises(step.isInitial(), step.conditions());
  }

  /**
   * Returns the premises of a step: the assumptions about the constants, the given guards and, unless the step is the
   * initial predicate, the invariants.
   */
  public List<BoolExpr> premises(boolean isInitial, List<BoolExpr> conditions) {
    List<BoolExpr> all = new ArrayList<>(theory.facts());
    if (!isInitial) {
      all.addAll(hypotheses);
    }
    all.addAll(conditions);
    return all;
  }

  /** Returns the location and reason of each over-approximation in a step's guards and in the obligation. */
  public Map<Place, String> abstractions(Step step, Obligation obligation) {
    return translator.abstractionsIn(Stream.concat(step.conditions().stream(), Stream.of(obligation.formula)).toList());
  }

  @Override
  public void close() {
    z3.close();
  }
}
