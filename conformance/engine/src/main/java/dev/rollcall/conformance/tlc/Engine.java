package dev.rollcall.conformance.tlc;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Internal: the entry point into TLC's isolated class loader. Each run starts with TLC's initial static state. */
public interface Engine {
  /** The name of pool threads, which time out and exit soon after a run. */
  String POOL_THREAD = "tlc-pool";

  /** Explores the model exhaustively. {@code scratch} is an empty directory for TLC's files. */
  CheckResult check(TlcRun run, Path scratch);

  WalkResult walk(TlcRun run, WalkOptions options, Path scratch);

  /** Loads the spec and calls {@code body} with an evaluator for it. */
  <T> T evaluate(TlcRun run, Function<Evaluator, T> body, Path scratch);

  /** Evaluates the spec's formulas on the step. */
  List<GivenStep.Formula> evaluateStep(TlcRun run, GivenStep step, Path scratch);

  /** Parses the spec and returns its syntax tree. */
  Expression.Spec read(TlcRun run, Path scratch);

  Supplier<ActionProperties> actionProperties(TlcRun run, Path scratch);
}
