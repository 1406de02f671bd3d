package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.report.Verdict.SimulationRow;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.verify.answer.VerdictBuilder;
import dev.rollcall.conformance.verify.evidence.MissedWitnesses;
import dev.rollcall.conformance.verify.jobs.CacheKeys;
import dev.rollcall.conformance.verify.jobs.Problem;
import dev.rollcall.conformance.verify.jobs.Problems;
import dev.rollcall.conformance.verify.jobs.Problems.Activity;
import dev.rollcall.conformance.verify.jobs.ResultCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the {@link SimulationStage}s of a {@link Verification}, and caches their passes. Not thread-safe. */
final class Simulations {
  private final VerifyOptions options;
  private final Scope scope;
  private final ResultCache cache;
  private final BiFunction<String, Integer, Progress> progress;
  private final Problems problems;
  private final Consumer<StageResult> stageListener;
  private final List<MissedWitnesses> missedWitnesses = new ArrayList<>();
  private final List<SimulationStage.Result> passed = new ArrayList<>();

  record PassedStage(SimulationRow row, Map<String, String> missed, Set<String> taken) {}

  Simulations(Plan plan, BiFunction<String, Integer, Progress> progress, Problems problems,
      Consumer<StageResult> stageListener) {
    this.options = plan.options();
    this.scope = plan.scope();
    this.cache = plan.cache();
    this.progress = progress;
    this.problems = problems;
    this.stageListener = stageListener;
  }

  void run(SimulationStage stage, List<Path> witnesses, VerdictBuilder verdict) throws IOException {
    Optional<String> whyNot = problems.allows(Activity.SIMULATION) ? stage.whyNot(options)
        : Optional.of("it builds on the checks that failed");
    if (whyNot.isPresent()) {
      verdict.skip(new Verdict.NotRun(stage.name(), whyNot.get()));
      return;
    }
    try {
      simulate(stage, witnesses, verdict);
    } catch (SpecErrorException e) {
      problems.add(Problem.Kind.MISCONFIGURED.of(stage.name(),
          stage.name() + ": it does not apply to a simulated run: " + ModelCheck.describe(e.error())));
    }
  }

  private void simulate(SimulationStage stage, List<Path> witnesses, VerdictBuilder verdict) throws IOException {
    Supplier<String> key = () -> new CacheKeys(options.specDir())
        .withCodeAndSpec(stage.name(), options.set(), scope.wholeSystems(), Hash.of(witnesses.toArray()));
    String before = key.get();
    Optional<PassedStage> cached = cache.find(before, PassedStage.class);
    SimulationStage.Result result = cached.isPresent()
        ? new SimulationStage.Result(cached.get().row(), Optional.empty(), cached.get().missed(), cached.get().taken())
        : stage.run(options, witnesses, jobs -> progress.apply(stage.name(), jobs));
    verdict.addSimulation(result.row(), cached.isPresent());
    if (result.failure().isPresent()) {
      // Add them in one call, because a fail-fast run accepts no problem after the first call.
      problems.add(Problem.Kind.DIVERGED.of(stage.name(),
          Stream.concat(result.failure().stream(), result.otherFailures().stream())
              .map(failure -> stage.name() + ": " + failure).toList()));
      return;
    }
    // The key covers every file in the spec's directory, and not only the watched inputs.
    if (before.equals(key.get())) {
      cache.put(before, new PassedStage(result.row(), result.missed(), result.taken()));
    }
    passed.add(result);
    MissedWitnesses missed = new MissedWitnesses(options.tracesDir(), stage.name(), scope, result.missed());
    problems.add(missed.unexplained(SimulationStage.IMPOSSIBLE));
    missed.notCompared().ifPresent(verdict::skip);
    missedWitnesses.add(missed);
    if (problems.everythingHolds()) {
      stageListener.accept(new StageResult(stage.name(), result.row().evidence(), Set.of()));
    }
  }

  /** Returns the actions that the stages took; empty if no stage has passed. */
  Optional<Set<String>> taken() {
    return passed.isEmpty() ? Optional.empty()
        : Optional.of(passed.stream().flatMap(result -> result.taken().stream()).collect(Collectors.toSet()));
  }

  List<MissedWitnesses> missedWitnesses() {
    return missedWitnesses;
  }
}
