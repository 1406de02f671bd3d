package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Variant;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelExploration;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.replay.OtherResultException;
import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.report.CheckNames;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.verify.plan.SetPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs only the mutation tests of an implementation, with the models and checks of a quick verification. */
public final class CodeMutants {
  private CodeMutants() {}

  /**
   * Tests the mutants in one model after another, smallest first, and stops as soon as all mutants are killed. Uses the
   * same models as the mutation tests of a quick run.
   *
   * @param traces traces to replay on the mutants first; the unmutated code must pass them
   * @throws BadSpecException if the spec does not parse
   */
  public static List<Verdict.MutantRow> run(Path specDir, String system, Implementation implementation,
      List<TraceSource> traces, int threads, Progress progress) throws IOException, InterruptedException {
    Map<String, String> killed = new HashMap<>();
    for (Implementation.Mutant mutant : implementation.mutants()) {
      if (mutant.replayable()) {
        replay(mutant.variant().factory(), traces, threads)
            .forEach(failure -> killed.put(mutant.name(), failure.diverged().kind()
                + " at step " + failure.diverged().step() + " of " + Path.of(failure.trace().name()).getFileName()));
      }
    }
    List<String> tried = new ArrayList<>();
    for (Manifest.Model model : Manifest.read(specDir).modelsOf(ModelSet.QUICK).stream()
        .filter(model -> model.system().equals(system) && model.mutants() && model.conformance())
        .sorted(Comparator.comparingLong(Manifest.Model::transitions)).toList()) {
      List<Variant> alive = implementation.variants().stream().filter(v -> !killed.containsKey(v.name())).toList();
      if (alive.isEmpty()) {
        break;
      }
      ModelExploration explored = ModelExploration.run(specDir, model,
          ModelExploration.KnownSpec.pinned(specDir, model, implementation.factory()), threads,
          implementation.factory(), checksFor(alive, model), alive, progress.tlc(system));
      if (explored.verdict().isSpecError()) {
        throw new BadSpecException(String.join("\n", explored.verdict().problems()));
      }
      // Count kills only if the unmutated code conforms to the spec; otherwise every mutant would appear killed.
      boolean conforms = conforms(explored);
      tried.add(model.name() + (conforms ? "" : " (fails without the mutation, so it kills nothing)"));
      if (conforms) {
        explored.exploration().noticed().forEach((name, by) -> by.forEach(
            (check, step) -> killed.putIfAbsent(name,
                CheckNames.of(check.title()) + ": " + step + " in " + model.name())));
      }
    }
    progress.done(system);
    String survived = "survived the quick models with \"mutants\": true: " + tried + ", which may be too small";
    return implementation.mutants().stream().map(Implementation.Mutant::name)
        .map(name -> new Verdict.MutantRow(name, killed.containsKey(name), killed.getOrDefault(name, survived),
            List.of()))
        .toList();
  }

  /** Returns the checks of a quick run, omitting those that cannot kill any of the mutants. */
  private static ExploreOptions checksFor(List<Variant> mutants, Manifest.Model model) {
    ExploreOptions quick = SetPolicy.of(ModelSet.QUICK).checksOf(model);
    Set<Check> needed = EnumSet.copyOf(ClosedExplorer.CHECKS);
    mutants.forEach(mutant -> needed.addAll(mutant.checks()));
    needed.retainAll(quick.checks());
    return quick.withChecks(needed).stoppingAtKill();
  }

  /**
   * Returns whether the unmutated code conforms, either in the whole model or in the part explored until the last
   * mutant was killed. A partial graph cannot be compared by digest, so {@link ModelExploration#run} has then compared
   * each step with TLC. Differences from the pinned counts are ignored.
   */
  private static boolean conforms(ModelExploration explored) {
    Exploration found = explored.exploration();
    boolean isStoppedAtKill = found.divergence().isEmpty() && found.tlc().outcome() instanceof Outcome.Cancelled
        && found.noticed().values().stream().noneMatch(Map::isEmpty);
    return (found.passed() || isStoppedAtKill) && explored.contradiction().isEmpty();
  }

  /** Returns the first of these traces from which the implementation diverges; empty if there is none. */
  public static List<ReplaySuite.Failure> replay(SystemUnderTest.Factory factory, List<TraceSource> traces, int threads)
      throws IOException, InterruptedException {
    try {
      return traces.isEmpty() ? List.of()
          : new ReplaySuite(new Replayer(factory), new ReplaySuite.Options(threads, true))
              .run(traces, (done, steps, failures) -> {}).failures();
    } catch (OtherResultException e) {
      return List.of(); // A choice that the spec allows kills no mutant.
    }
  }
}
