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
 * Proves formulas from what is known of one step. Most need no law of finite sets, and each law slows Z3 down, so they
 * are added one after another. To be made after all questions about the step. Not thread-safe.
 */
final class StepSolver {
  /** The work that Z3 may do for one formula, in its own unit: some seconds, however busy the machine is. */
  private static final int MOST_WORK = 20_000_000;
  /** The same with the laws, where a unit takes longer. */
  private static final int MOST_WORK_WITH_LAWS = 4_000_000;

  private final Encoding encoding;
  private final List<BoolExpr> known;
  private final Solver plain;
  private final Map<Laws, Solver> withLaws = new EnumMap<>(Laws.class);

  StepSolver(Encoding encoding, List<BoolExpr> known) {
    this.encoding = encoding;
    this.known = known;
    this.plain = encoding.solver("rlimit", MOST_WORK);
    plain.add(known.toArray(BoolExpr[]::new));
  }

  boolean proves(Question question) {
    return provesAny(Stream.of(question.stronger(), question.formula()).filter(Objects::nonNull).toList(),
        question.counts());
  }

  boolean proves(BoolExpr formula) {
    return provesAny(List.of(formula), false);
  }

  private boolean provesAny(List<BoolExpr> formulas, boolean counts) {
    if (formulas.stream().anyMatch(formula -> proves(plain, formula))) {
      return true;
    }
    return encoding.logic.subsets.usefulLaws().stream().filter(laws -> !counts || laws != Laws.SIZES).anyMatch(
        laws -> formulas.stream().anyMatch(formula -> proves(withLaws.computeIfAbsent(laws, this::solver), formula)));
  }

  private Solver solver(Laws laws) {
    Solver solver = encoding.z3.mkSimpleSolver();
    Params params = encoding.z3.mkParams();
    params.add("rlimit", MOST_WORK_WITH_LAWS);
    // No finite model satisfies the laws for all sets, so Z3 only applies them to the sets that it meets.
    params.add("auto_config", false);
    params.add("mbqi", false);
    params.add("qi.eager_threshold", (double) SetSort.DEEPEST);
    params.add("qi.lazy_threshold", (double) SetSort.DEEPEST);
    solver.setParameters(params);
    solver.add(known.toArray(BoolExpr[]::new));
    solver.add(encoding.logic.subsets.facts(laws).toArray(BoolExpr[]::new));
    return solver;
  }

  private boolean proves(Solver solver, BoolExpr formula) {
    solver.push();
    long t = System.nanoTime(); Status r = null; //DEBUG
    try {
      solver.add(new BoolExpr[] {encoding.logic.not(formula)});
      return (r = solver.check()) == Status.UNSATISFIABLE;
    } catch (Z3Exception e) {
      throw new IllegalStateException("Z3 failed: " + e.getMessage(), e);
    } finally {
      if (Boolean.getBoolean("times")) System.err.println("T " + withLaws.entrySet().stream().filter(e -> e.getValue() == solver).map(e -> e.getKey().name()).findFirst().orElse("plain") + " " + r + " " + (System.nanoTime() - t) / 1000000); //DEBUG
      solver.pop();
    }
  }
}
