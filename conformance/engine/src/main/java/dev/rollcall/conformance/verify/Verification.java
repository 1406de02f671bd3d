package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.report.Checkout;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.Systems.UnknownSystemException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One run of the main job, from manifest to verdict: stages, of which the cheapest come first. */
public final class Verification {
  private final VerifyOptions options;
  private final Systems systems;
  private final BiFunction<String, Integer, Progress> progress;
  private final Problems problems;
  private final Consumer<StageResult> passed;

  /**
   * @param progress opens the display of a stage, given its name and its number of jobs
   * @param problem gets each problem the moment it is found, from any thread, one at a time
   */
  public Verification(
      VerifyOptions options, Systems systems, BiFunction<String, Integer, Progress> progress,
      Consumer<String> problem) {
    this(options, systems, progress, new Problems(options.failFast(), problem), result -> {});
  }

  private Verification(VerifyOptions options, Systems systems, BiFunction<String, Integer, Progress> progress,
      Problems problems, Consumer<StageResult> passed) {
    this.options = options;
    this.systems = systems;
    this.progress = progress;
    this.problems = problems;
    this.passed = passed;
  }

  /** Returns the same verification with a listener for each stage that ends while nothing is wrong. */
  public Verification reporting(Consumer<StageResult> listener) {
    return new Verification(options, systems, progress, problems, listener);
  }

  /** One after the other, until there are enough problems. */
  private interface Stage {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Runs everything; what is wrong with spec or implementation is in the verdict.
   *
   * @throws dev.rollcall.conformance.model.BadManifestException if the manifest or a mutant is unusable
   * @throws BadSpecException if the spec does not parse
   * @throws UnknownSystemException if the manifest asks for an implementation that there is not
   */
  public Verdict run() throws IOException, InterruptedException {
    long start = System.nanoTime();
    Checkout checkout = Checkout.of(options.specDir());
    Manifest manifest = Manifest.read(options.specDir());
    List<SystemFindings> found = manifest.systems().stream().map(name -> findings(manifest, name)).toList();
    SpecStage tlc = new SpecStage(options, systems, manifest, progress, problems);
    List<Stage> stages = new ArrayList<>(List.of(() -> requireEntries(manifest), tlc::requireReadableSpec));
    found.forEach(system -> stages.add(system::replayWitnesses));
    for (SpecStage.Turn turn : SpecStage.Turn.values()) {
      stages.add(() -> tlc.run(turn));
      if (turn != SpecStage.Turn.THE_REST) {
        stages.add(() -> report(tlc, turn));
      }
    }
    found.forEach(system -> stages.add(() -> system.replayWalks(manifest.walksOf(options.set()))));
    found.forEach(system -> stages.add(() -> system.replayElsewhere(tlc.covering(system.name()))));
    found.forEach(system -> stages.add(() -> system.requireEvidence(tlc.findings())));
    // Only now are the walks replayed, and the mutants of production counted.
    stages.add(() -> report(tlc, SpecStage.Turn.THE_REST));
    stages.add(tlc::requireSameVersion);
    int done = 0;
    while (done < stages.size() && !problems.areEnough()) {
      stages.get(done++).run();
    }
    return verdict(tlc.findings(), found, done == stages.size(), (System.nanoTime() - start) / 1e9)
        .withCheckout(checkout);
  }

  private void report(SpecStage tlc, SpecStage.Turn turn) {
    if (problems.all().isEmpty() && tlc.hasResults(turn)) {
      passed.accept(StageResult.of(turn, tlc.findings()));
    }
  }

  private SystemFindings findings(Manifest manifest, String system) {
    WitnessFiles files = new WitnessFiles(options.tracesDir());
    return new SystemFindings(system, systems.of(system), manifest.witnesses().stream()
        .filter(witness -> witness.system().equals(system)).map(files::file).filter(Files::isRegularFile).toList(),
        options, progress, problems);
  }

  /** All of nothing is no evidence, and neither is a trace that is not in the manifest. */
  private void requireEntries(Manifest manifest) throws IOException {
    Map<String, List<?>> needed = new LinkedHashMap<>(Map.of("model", manifest.modelsOf(options.set())));
    needed.put("witness", manifest.witnesses());
    needed.put("spec mutant", manifest.mutantsOf(options.set()));
    manifest.systems().forEach(system -> needed.put("implementation mutant of " + system,
        systems.of(system).mutants()));
    List<String> wrong = new ArrayList<>();
    needed.forEach((what, entries) -> {
      if (entries.isEmpty()) {
        wrong.add("this set has no " + what + ", so it shows nothing about them; list some in the manifest");
      }
    });
    new WitnessFiles(options.tracesDir()).strays(manifest.witnesses())
        .forEach(stray -> wrong.add(stray + " belongs to no witness of the manifest; list it or delete it"));
    problems.add(wrong);
  }

  /**
   * @param isWhole whether nothing was left out after a problem; if something was, rows without evidence are left out
   */
  private Verdict verdict(SpecFindings spec, List<SystemFindings> found, boolean isWhole, double seconds) {
    SpecFindings evidence = isWhole ? spec : SpecFindings.NONE;
    List<SystemFindings> complete = isWhole ? found : List.of();
    ActionCoverage coverage = evidence.coverage();
    complete.forEach(system -> coverage.add(system.coverage()));
    Stream<Verdict.NotRun> noProofs = spec.proofs().stream().filter(proof -> !proof.notRun().isEmpty())
        .map(proof -> Verdict.NotRun.ofProof(proof.row().name(), proof.notRun()));
    List<Verdict.NotRun> notRun = isWhole
        ? Stream.concat(noProofs, found.stream().flatMap(f -> f.notRun().stream())).distinct().toList()
        : List.of(new Verdict.NotRun("the rest", "the first problem ended the run; --no-fail-fast continues"));
    Verdict.OfSpec ofSpec = new Verdict.OfSpec(
        spec.models().stream().map(SpecFindings.Model::row).toList(),
        complete.stream().flatMap(f -> spec.of(f.name()).neverTaken().stream()).distinct().sorted().toList(),
        spec.witnesses().stream().map(SpecFindings.Witness::row).toList(),
        spec.walks().stream().map(SpecFindings.Walk::row).toList(),
        spec.mutants().stream().map(SpecFindings.Mutant::row).toList(), evidence.taken(),
        spec.models().stream().anyMatch(SpecFindings.Model::isSpecError), spec.kept(), spec.proofs().stream()
            .filter(proof -> proof.notRun().isEmpty()).map(SpecFindings.Proof::row).toList());
    Verdict.OfProduction ofProduction = new Verdict.OfProduction(
        spec.explorations().stream().map(SpecFindings.Explored::row).toList(),
        found.stream().flatMap(f -> f.suites().stream()).toList(), notRun,
        complete.stream().flatMap(f -> f.mutants(spec).stream()).toList(),
        new LinkedHashMap<>(coverage.counts()), coverage.refusals().counts());
    return new Verdict(
        options.set().toString(), options.seed(), ofSpec, ofProduction, problems.all(), seconds);
  }

  /** All that is wrong, reported to a listener the moment it is found. Thread-safe. */
  static final class Problems {
    private final boolean failFast;
    private final Consumer<String> listener;
    private final List<String> all = new ArrayList<>();

    /**
     * @param failFast whether the first are enough
     */
    Problems(boolean failFast, Consumer<String> listener) {
      this.failFast = failFast;
      this.listener = listener;
    }

    /** Adds what one check found; ignores it once there are enough, since a cancelled check has found nothing. */
    synchronized void add(Collection<String> found) {
      if (!areEnough()) {
        all.addAll(found);
        found.forEach(listener);
      }
    }

    /** Returns whether nothing else is to be checked. */
    synchronized boolean areEnough() {
      return failFast && !all.isEmpty();
    }

    synchronized List<String> all() {
      return List.copyOf(all);
    }
  }
}
