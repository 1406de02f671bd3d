package dev.rollcall.conformance.tlc;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * The side of this package that sees TLC's classes; not for use from outside. Each run finds TLC's
 * static state in its initial condition.
 */
public interface Engine {
  /** The name of threads that wait for tasks, and end by themselves soon after a run. */
  String POOL_THREAD = "tlc-pool";

  /** Explores the model exhaustively. {@code scratch} is an empty directory for TLC's files. */
  CheckResult check(TlcRun run, Path scratch);

  WalkResult walk(TlcRun run, WalkOptions options, Path scratch);

  /** Loads the spec, and lets the body take its steps. */
  <T> T evaluate(TlcRun run, Function<Evaluator, T> body, Path scratch);

  /** Evaluates the spec's formulas on the step. */
  List<GivenStep.Formula> evaluateStep(TlcRun run, GivenStep step, Path scratch);

  /** Returns the spec's expressions. */
  Expression.Spec read(TlcRun run, Path scratch);
}
