package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.report.CheckNames;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.verify.Problem.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * What a verification finds of one implementation: by replaying traces, and in the models of its system. An action of one
 * system that is never taken is not made up for by another's of the same name. Not thread-safe.
 */
final class SystemFindings {
  private final String name;
  private final Implementation implementation;
  private final VerifyOptions options;
  private final BiFunction<String, Integer, Progress> progress;
  private final Problems problems;
  /** The current trace of each witness that was replayed. */
  private List<Path> witnesses = List.of();
  private final ReplayStage replay;
  /** One for each store that traces are replayed on, the usual one first. */
  private final List<ReplayStage> stages = new ArrayList<>();
  private final List<Verdict.NotRun> notRun = new ArrayList<>();

  SystemFindings(String name, Implementation implementation, VerifyOptions options,
      BiFunction<String, Integer, Progress> progress, Problems problems) {
    this.name = name;
    this.implementation = implementation;
    this.options = options;
    this.progress = progress;
    this.problems = problems;
    this.replay = new ReplayStage(
        implementation.factory(), options.threads(), options.failuresDir(), options.command() + " replay");
    stages.add(replay);
  }

  String name() {
    return name;
  }

  /** Replays those of the witnesses' traces that were not replayed yet. */
  void replayWitnesses(List<Path> traces) throws IOException, InterruptedException {
    List<Path> left = traces.stream().filter(trace -> !witnesses.contains(trace)).toList();
    witnesses = traces;
    if (!left.isEmpty()) {
      try (Progress shown = progress.apply("replay " + name, 1)) {
        problems.add(replay.run((left.size() < traces.size() ? "new " : "") + "witnesses of " + name, "", left, shown));
      }
    }
  }

  /** Returns the replayable mutants that no current witness kills. More threads would replay traces in vain. */
  List<String> survivorsOfWitnesses() throws IOException, InterruptedException {
    List<TraceSource> traces = witnesses.stream().map(TraceSource::file).toList();
    List<String> survivors = new ArrayList<>();
    for (Implementation.Mutant mutant : implementation.mutants()) {
      if (mutant.replayable() && MutantStage.replay(mutant, traces, 1).isEmpty()) {
        survivors.add(mutant.name());
      }
    }
    return survivors;
  }

  void replayWalks(List<Manifest.Walk> walks) throws IOException, InterruptedException {
    List<Manifest.Walk> mine = walks.stream().filter(walk -> walk.system().equals(name)).toList();
    try (Progress shown = progress.apply("walks " + name, mine.size())) {
      for (Manifest.Walk walk : mine) {
        List<Path> files = TraceFiles.in(options.walksDir(walk.name()));
        if (!files.isEmpty()) {
          problems.add(replay.run("walks " + walk.name(), "", files, shown));
        }
      }
    }
  }

  /** Replays the witnesses, and traces that cover small models, on the other stores that the run asks for. */
  void replayElsewhere(List<JobFindings.Covering> covering) throws IOException, InterruptedException {
    for (OtherStore store : implementation.otherStores()) {
      if (store.factory().isEmpty()) {
        notRun.add(new Verdict.NotRun(store.name(), "enable it with " + store.asking()));
      } else {
        replayOn(store, covering);
      }
    }
  }

  private void replayOn(OtherStore store, List<JobFindings.Covering> covering)
      throws IOException, InterruptedException {
    ReplayStage stage = new ReplayStage(
        store.factory().orElseThrow(), store.threads(), options.failuresDir(), store.replayCommand());
    stages.add(stage);
    try (Progress shown = progress.apply(store.name() + " " + name, 1 + covering.size())) {
      if (!store.asking().isEmpty() && (witnesses.isEmpty() || covering.isEmpty())) {
        problems.add(List.of(Kind.WEAK_SPEC.of(name, store.name() + ": there are no witnesses of " + name
            + ", or no model is marked as covering in the manifest")));
      }
      if (!witnesses.isEmpty()) {
        problems.add(stage.run(store.name() + " witnesses of " + name, "", witnesses, shown));
      }
      for (JobFindings.Covering traces : covering) {
        if (traces.written() > 0) {
          problems.add(stage.run(store.name() + " covering " + traces.model(), note(traces),
              TraceFiles.in(options.coveringDir(traces.model())), shown));
        }
      }
    }
  }

  private static String note(JobFindings.Covering traces) {
    return (traces.written() == traces.suite() ? "every transition of the model"
        : String.format(Locale.ROOT, "a sample of %,d traces with every action and refusal", traces.suite()))
        + "; refusals are checked once per state, to save round trips";
  }

  /** Adds what was not tried, so that nothing shows it, and mutants that were not killed. */
  void requireEvidence(JobFindings all) {
    if (problems.hasAnyUpTo(Kind.DIVERGED)) {
      // Checks were cut short, so most of what is missing would be a consequence.
      return;
    }
    JobFindings spec = all.of(name);
    List<Problem> missing = new ArrayList<>();
    spec.neverTaken().forEach(action -> missing.add(
        Kind.WEAK_SPEC.of(action, "action " + action + " never fires in any model of " + name + " in this set")));
    new TreeSet<>(replay.coverage().missing(spec.taken().keySet())).forEach(action -> missing.add(
        Kind.WEAK_SPEC.of(action, "action " + action + " was never replayed on the implementation of " + name)));
    missing.addAll(Kind.UNTESTED.of(name, effects(spec).missing()));
    spec.coverage().refusals().missing(implementation.factory().refusalReasons())
        .forEach(reason -> missing.add(Kind.UNTESTED.of(name, "the implementation never refused " + reason
            + " in any model of this set, so that refusal is untested")));
    listedMutants(spec).stream().filter(mutant -> !mutant.killed()).forEach(mutant -> missing.add(Kind.UNTESTED
        .of(mutant.name(),
            "implementation mutant " + mutant.name() + " was not killed by exploration: " + mutant.by())));
    problems.add(missing);
  }

  /** Steps performed and refused while traces were replayed. */
  ActionCoverage coverage() {
    ActionCoverage coverage = new ActionCoverage();
    stages.forEach(stage -> coverage.add(stage.coverage()));
    return coverage;
  }

  List<Verdict.SuiteRow> suites() {
    return stages.stream().flatMap(stage -> stage.rows().stream()).toList();
  }

  List<Verdict.NotRun> notRun() {
    return notRun;
  }

  /** Mutants of the implementation, each with the checks that noticed it. */
  List<Verdict.MutantRow> mutants(JobFindings all) {
    JobFindings spec = all.of(name);
    return Stream.concat(listedMutants(spec).stream(), effects(spec).mutants().stream()).toList();
  }

  private EffectFindings effects(JobFindings spec) {
    return new EffectFindings(name, spec.explorations(), implementation.factory().impossibleEffects());
  }

  private List<Verdict.MutantRow> listedMutants(JobFindings spec) {
    Map<String, Map<Check, String>> noticed = spec.kills();
    return implementation.mutants().stream().map(mutant -> {
      Map<Check, String> checks = noticed.getOrDefault(mutant.name(), Map.of());
      String by = checks.entrySet().stream().findFirst()
          .map(first -> CheckNames.of(first.getKey().title()) + ": " + first.getValue())
          .orElse("tried in no model, or survived them all");
      return new Verdict.MutantRow(
          mutant.name(), !checks.isEmpty(), by, checks.keySet().stream().map(Check::title).toList());
    }).toList();
  }
}
