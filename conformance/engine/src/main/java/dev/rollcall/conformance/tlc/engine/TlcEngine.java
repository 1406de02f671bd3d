package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ActionProperties;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Engine;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.GivenStep;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.WalkOptions;
import dev.rollcall.conformance.tlc.WalkResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Performs one TLC run inside the isolated class loader, which loads this class by name. */
public final class TlcEngine implements Engine {
  @Override
  public CheckResult check(TlcRun run, Path scratch) {
    return new CheckJob(run, scratch).run();
  }

  @Override
  public WalkResult walk(TlcRun run, WalkOptions options, Path scratch) {
    return new Walker(run, options).walk(scratch);
  }

  @Override
  public <T> T evaluate(TlcRun run, Function<Evaluator, T> body, Path scratch) {
    return body.apply(load(run, scratch, loaded -> new SpecEvaluator(loaded, run)));
  }

  @Override
  public List<GivenStep.Formula> evaluateStep(TlcRun run, GivenStep step, Path scratch) {
    StepEvaluator evaluator = new StepEvaluator(step);
    return load(evaluator.write(run, scratch), scratch, loaded -> evaluator.evaluate(loaded.tool()));
  }

  @Override
  public Expression.Spec read(TlcRun run, Path scratch) {
    return load(run, scratch, loaded -> new TreeReader(loaded.tool()).read(
        loaded.invariants(), loaded.properties(), RunSets.values(loaded.tool(), run)));
  }

  @Override
  public Supplier<ActionProperties> actionProperties(TlcRun run, Path scratch) {
    return load(run, scratch, loaded -> {
      List<String> variables = new ActionTable(loaded.tool()).describe(loaded, run).variables();
      return () -> new ActionPropertyEvaluator(loaded, variables);
    });
  }

  private static <T> T load(TlcRun run, Path scratch, Function<LoadedSpec, T> reader) {
    Recorder recorder = Recorder.install(run.messages());
    try {
      return reader.apply(LoadedSpec.load(run, scratch, Optional.empty()));
    } catch (Throwable e) {
      throw new SpecErrorException(SpecErrors.whileLoading(run, e, recorder.rawOutput()));
    }
  }
}
