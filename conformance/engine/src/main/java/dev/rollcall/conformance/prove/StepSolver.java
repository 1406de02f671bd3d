package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import com.microsoft.z3.Z3Exception;
import dev.rollcall.conformance.prove.Encoding.Question;
import dev.rollcall.conformance.prove.SetSort.Laws;
import dev.rollcall.conformance.prove.Steps.Assertion;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Proves formulas from what is known of one step. Most need no law of finite sets, so the laws come last. With them Z3
 * finds proofs but no counterexamples, and so works up to its limit on a formula that is false: one with a small
 * counterexample is not tried further. To be made after all questions about the step. Not thread-safe.
 */
final class StepSolver implements AutoCloseable {
  /** The work that Z3 may do for one formula, in its own unit: some seconds, however busy the machine is. */
  private static final int MOST_WORK = 20_000_000;
  /** The same for one of several attempts: about a second. */
  private static final int SOME_WORK = 1_500_000;
  private static final int LITTLE_WORK = 200_000;
  /** With so many elements in all sets together, a counterexample is looked for. */
  private static final List<Integer> FEW = List.of(3, 4);
  /** Z3's name for deciding first what the formula to refute depends on. With the laws, its default is erratic. */
  private static final int GOAL_DIRECTED = 3;

  private final Encoding encoding;
  private final Subsets subsets;
  private final List<BoolExpr> known;
  /** Takes in what is known once for all formulas. */
  private final Solver shared;
  private boolean isSharedStuck;

  /** How Z3 finds the values for a quantifier. */
  private enum Instances {
    /** From candidates for a counterexample. That ends where terms would lead to ever more terms. */
    MODELS,
    /** From the terms that it has. It finds no counterexamples then. */
    TERMS,
    /** The same for nested quantifiers at once: by itself, one over an interval may have no term that fits. */
    NESTED_TERMS,
    /** From models and from terms. */
    BOTH
  }

  StepSolver(Encoding encoding, List<BoolExpr> known) {
    this.encoding = encoding;
    this.subsets = encoding.logic.subsets;
    this.known = known;
    this.shared = encoding.solver(SOME_WORK);
    shared.add(known.toArray(BoolExpr[]::new));
  }

  boolean proves(Question question) {
    return provesAny(Stream.of(question.stronger(), question.formula()).filter(Objects::nonNull).toList(),
        question.counts());
  }

  static boolean proves(Encoding encoding, Assertion assertion) {
    try (StepSolver solver = new StepSolver(encoding, encoding.known(assertion.isInitial(), assertion.reached()))) {
      return solver.provesAny(List.of(assertion.condition()), false);
    }
  }

  private boolean provesAny(List<BoolExpr> formulas, boolean counts) {
    try {
      return formulas.stream().anyMatch(this::provesWithoutLaws) || provesWithLaws(formulas, counts);
    } catch (Z3Exception e) {
      throw new IllegalStateException("Z3 failed: " + e.getMessage(), e);
    }
  }

  private boolean provesWithoutLaws(BoolExpr formula) {
    Status status = isSharedStuck ? Status.UNKNOWN : canBeFalse(formula);
    if (status == Status.UNKNOWN) {
      isSharedStuck = true;
      status = canBeFalse(formula, List.of(), Instances.MODELS, SOME_WORK);
    }
    if (status == Status.UNKNOWN) {
      status = canBeFalse(formula, List.of(), Instances.BOTH, MOST_WORK);
    }
    return status == Status.UNSATISFIABLE;
  }

  private boolean provesWithLaws(List<BoolExpr> formulas, boolean counts) {
    List<Laws> useful = subsets.usefulLaws();
    if (useful.isEmpty()) {
      return false;
    } else if (proves(formulas.get(0), counts ? Laws.SUMS : Laws.SIZES, Instances.TERMS,
        counts ? SOME_WORK / 3 : LITTLE_WORK)) {
      return true;
    }
    List<BoolExpr> open = formulas.stream().filter(formula -> FEW.stream().noneMatch(most -> canBeFalse(formula,
        subsets.fewElements(withKnown(formula), most), Instances.BOTH, SOME_WORK) == Status.SATISFIABLE)).toList();
    for (Laws laws : useful) {
      for (Instances instances : List.of(Instances.TERMS, Instances.NESTED_TERMS)) {
        if (open.stream().anyMatch(formula -> proves(formula, laws, instances, SOME_WORK))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean proves(BoolExpr formula, Laws laws, Instances instances, int work) {
    return canBeFalse(formula, subsets.facts(withKnown(formula), laws), instances, work) == Status.UNSATISFIABLE;
  }

  private List<BoolExpr> withKnown(BoolExpr formula) {
    return Stream.concat(known.stream(), Stream.of(formula)).toList();
  }

  /** Unlike push, an assumption leaves all work to the check, where it is limited. */
  private Status canBeFalse(BoolExpr formula) {
    Logic logic = encoding.logic;
    BoolExpr isAsked = (BoolExpr) logic.symbols.fresh("asked", encoding.z3.mkBoolSort());
    shared.add(new BoolExpr[] {logic.implies(isAsked, logic.not(formula))});
    Status status = shared.check(new BoolExpr[] {isAsked});
    shared.add(new BoolExpr[] {logic.not(isAsked)});
    return status;
  }

  private Status canBeFalse(BoolExpr formula, List<BoolExpr> facts, Instances instances, int work) {
    Params params = encoding.z3.mkParams();
    params.add("auto_config", false);
    boolean findsCounterexamples = instances == Instances.MODELS || instances == Instances.BOTH;
    params.add("mbqi", findsCounterexamples);
    params.add("ematching", instances != Instances.MODELS);
    if (!findsCounterexamples) {
      params.add("case_split", GOAL_DIRECTED);
      params.add("pull_nested_quantifiers", instances == Instances.NESTED_TERMS);
    }
    return Solvers.checkOnce(Solvers.simple(encoding.z3, work, params),
        Stream.of(known, facts, List.of(encoding.logic.not(formula))).flatMap(List::stream).toList());
  }

  @Override
  public void close() {
    shared.reset();
  }
}
