package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import com.microsoft.z3.Z3Exception;
import dev.rollcall.conformance.prove.Encoding.Question;
import dev.rollcall.conformance.prove.SetSort.Laws;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Proves formulas from what is known of one step. Most need no law of finite sets, so the laws come last. With them Z3
 * finds proofs but no counterexamples, and so works up to its limit on a formula that is false: one with a small
 * counterexample is not tried further. To be made after all questions about the step. Not thread-safe.
 */
final class StepSolver {
  /** The work that Z3 may do for one formula, in its own unit: some seconds, however busy the machine is. */
  private static final int MOST_WORK = 20_000_000;
  /** The same for one group of laws, where a unit takes longer. */
  private static final int MOST_WORK_WITH_LAWS = Integer.getInteger("rl", 3_000_000);
  private static final int LITTLE_WORK = Integer.getInteger("little", 200_000);

  private final Encoding encoding;
  private final Subsets subsets;
  private final List<BoolExpr> known;
  private final Solver plain;
  private final Map<Laws, Solver> withLaws = new EnumMap<>(Laws.class);

  StepSolver(Encoding encoding, List<BoolExpr> known) {
    this.encoding = encoding;
    this.subsets = encoding.logic.subsets;
    this.known = known;
    this.plain = encoding.solver("rlimit", MOST_WORK);
    plain.add(known.toArray(BoolExpr[]::new));
  }

  boolean proves(Question question) {
    return provesAny(Stream.of(question.stronger(), question.formula()).filter(Objects::nonNull).toList());
  }

  boolean proves(BoolExpr formula) {
    return provesAny(List.of(formula));
  }

  /** @param formulas each implies those after it */
  private boolean provesAny(List<BoolExpr> formulas) {
    if (formulas.stream().anyMatch(formula -> refute(plain, formula) == Status.UNSATISFIABLE)) {
      return true;
    }
    List<Laws> useful = subsets.usefulLaws();
    if (useful.isEmpty()) {
      return false;
    } else if (proves(Laws.SIZES, LITTLE_WORK, formulas.get(0))) {
      return true;
    }
    Solver small = solver(subsets.fewElements(), true);
    limit(small, MOST_WORK_WITH_LAWS / 3);
    tag = "few"; //DEBUG
    List<BoolExpr> open = formulas.stream().filter(formula -> refute(small, formula) != Status.SATISFIABLE).toList();
    return useful.stream()
        .anyMatch(laws -> open.stream().anyMatch(formula -> proves(laws, MOST_WORK_WITH_LAWS, formula)));
  }

  private String tag; //DEBUG
  private boolean proves(Laws laws, int work, BoolExpr formula) {
    Solver solver = withLaws.computeIfAbsent(laws, any -> solver(subsets.facts(laws), false));
    limit(solver, work);
    tag = laws.name(); //DEBUG
    return refute(solver, formula) == Status.UNSATISFIABLE;
  }

  private Solver solver(List<BoolExpr> facts, boolean findsCounterexamples) {
    Solver solver = encoding.z3.mkSimpleSolver();
    Params params = encoding.z3.mkParams();
    params.add("ctrl_c", false);
    params.add("auto_config", false);
    params.add("mbqi", findsCounterexamples);
    solver.setParameters(params);
    solver.add(known.toArray(BoolExpr[]::new));
    solver.add(facts.toArray(BoolExpr[]::new));
    return solver;
  }

  private void limit(Solver solver, int work) {
    Params params = encoding.z3.mkParams();
    params.add("rlimit", work);
    solver.setParameters(params);
  }

  /** Returns whether the formula can be false. */
  private Status refute(Solver solver, BoolExpr formula) {
    solver.push();
    long t = System.nanoTime(); Status r = null; //DEBUG
    try {
      solver.add(new BoolExpr[] {encoding.logic.not(formula)});
      return r = solver.check();
    } catch (Z3Exception e) {
      throw new IllegalStateException("Z3 failed: " + e.getMessage(), e);
    } finally {
      if (Boolean.getBoolean("times")) System.err.println("T " + (solver == plain ? "plain" : tag) + " " + r + " " + (System.nanoTime() - t) / 1000000); //DEBUG
      solver.pop();
    }
  }
}
