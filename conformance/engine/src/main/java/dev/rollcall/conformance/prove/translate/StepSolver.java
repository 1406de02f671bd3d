package dev.rollcall.conformance.prove.translate;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import com.microsoft.z3.Z3Exception;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.SetSort.Laws;
import dev.rollcall.conformance.prove.smt.Solvers;
import dev.rollcall.conformance.prove.smt.Subsets;
import dev.rollcall.conformance.prove.translate.Encoding.Obligation;
import dev.rollcall.conformance.prove.translate.StepTranslator.Assertion;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Proves the obligations of one step from its premises. The finite-set axioms are a last resort: most formulas do not
 * need them, and they make Z3 exhaust its resource limit on a false formula. To avoid that cost, the solver also gives
 * up early if it finds a small counterexample. Create the step's obligations before this solver. Not thread-safe.
 */
public final class StepSolver implements AutoCloseable {
  /** Z3's resource limit (rlimit) for one formula: a few CPU seconds, independent of machine load. */
  private static final int MAX_WORK = 20_000_000;
  /** Z3's resource limit for one of several attempts at a formula: about one CPU second. */
  private static final int ATTEMPT_WORK = 1_500_000;
  private static final int QUICK_WORK = 200_000;
  /** The bounds on the total number of set elements in the search for a small counterexample. */
  private static final List<Integer> SMALL_SIZES = List.of(3, 4);
  /** Selects goal-directed splitting in Z3's case_split option. The default performs erratically with set axioms. */
  private static final int GOAL_DIRECTED = 3;

  private final Encoding encoding;
  private final Subsets subsets;
  private final List<BoolExpr> premises;
  /** An incremental solver that loads the premises once for all formulas. */
  private final Solver shared;
  private boolean isSharedStuck;

  /** Z3's strategy for instantiating quantifiers. */
  private enum Instantiation {
    /** Model-based instantiation (MBQI), which terminates where E-matching would loop. */
    MODELS,
    /** E-matching on existing terms, which finds proofs but no counterexamples. */
    TERMS,
    /**
     * Merges nested quantifiers and then uses E-matching. A quantifier over an interval may otherwise lack a trigger.
     */
    NESTED_TERMS,
    /** Both model-based instantiation and E-matching. */
    BOTH
  }

  public StepSolver(Encoding encoding, List<BoolExpr> premises) {
    this.encoding = encoding;
    this.subsets = encoding.logic.subsets;
    this.premises = premises;
    this.shared = Solvers.general(encoding.z3, ATTEMPT_WORK);
    shared.add(premises.toArray(BoolExpr[]::new));
  }

  public boolean proves(Obligation obligation) {
    return provesAny(Stream.of(obligation.stronger(), obligation.formula()).filter(Objects::nonNull).toList(),
        obligation.counts());
  }

  public static boolean proves(Encoding encoding, Assertion assertion) {
    try (StepSolver solver = new StepSolver(encoding, encoding.premises(assertion.isInitial(), assertion.path()))) {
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
      status = canBeFalse(formula, List.of(), Instantiation.MODELS, ATTEMPT_WORK);
    }
    if (status == Status.UNKNOWN) {
      status = canBeFalse(formula, List.of(), Instantiation.BOTH, MAX_WORK);
    }
    return status == Status.UNSATISFIABLE;
  }

  private boolean provesWithLaws(List<BoolExpr> formulas, boolean counts) {
    List<Laws> useful = subsets.usefulLaws();
    if (useful.isEmpty()) {
      return false;
    } else if (proves(formulas.get(0), counts ? Laws.SUMS : Laws.SIZES, Instantiation.TERMS,
        counts ? ATTEMPT_WORK / 3 : QUICK_WORK)) {
      return true;
    }
    List<BoolExpr> open = formulas.stream().filter(formula -> SMALL_SIZES.stream().noneMatch(max -> canBeFalse(formula,
        subsets.boundedFacts(withPremises(formula), max), Instantiation.BOTH, ATTEMPT_WORK) == Status.SATISFIABLE))
        .toList();
    for (Laws laws : useful) {
      for (Instantiation strategy : List.of(Instantiation.TERMS, Instantiation.NESTED_TERMS)) {
        if (open.stream().anyMatch(formula -> proves(formula, laws, strategy, ATTEMPT_WORK))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean proves(BoolExpr formula, Laws laws, Instantiation strategy, int work) {
    return canBeFalse(formula, subsets.facts(withPremises(formula), laws), strategy, work) == Status.UNSATISFIABLE;
  }

  private List<BoolExpr> withPremises(BoolExpr formula) {
    return Stream.concat(premises.stream(), Stream.of(formula)).toList();
  }

  /**
   * Checks whether the formula can be false. Uses an assumption literal instead of push and pop, because Z3's resource
   * limit does not apply to the work done in push.
   */
  private Status canBeFalse(BoolExpr formula) {
    Logic logic = encoding.logic;
    BoolExpr isAsked = (BoolExpr) logic.symbols.fresh("asked", encoding.z3.mkBoolSort());
    Solvers.add(shared, logic.implies(isAsked, logic.not(formula)));
    Status status = shared.check(new BoolExpr[] {isAsked});
    Solvers.add(shared, logic.not(isAsked));
    return status;
  }

  private Status canBeFalse(BoolExpr formula, List<BoolExpr> facts, Instantiation strategy, int work) {
    Params params = encoding.z3.mkParams();
    params.add("auto_config", false);
    boolean findsCounterexamples = strategy == Instantiation.MODELS || strategy == Instantiation.BOTH;
    params.add("mbqi", findsCounterexamples);
    params.add("ematching", strategy != Instantiation.MODELS);
    if (!findsCounterexamples) {
      params.add("case_split", GOAL_DIRECTED);
      params.add("pull_nested_quantifiers", strategy == Instantiation.NESTED_TERMS);
    }
    return Solvers.checkOnce(Solvers.simple(encoding.z3, work, params),
        Stream.of(premises, facts, List.of(encoding.logic.not(formula))).flatMap(List::stream).toList());
  }

  @Override
  public void close() {
    shared.reset();
  }
}
