package dev.rollcall.conformance.verify.jobs;

import static dev.rollcall.conformance.verify.jobs.Problem.Kind.MISCONFIGURED;
import static dev.rollcall.conformance.verify.jobs.Problem.Kind.OUTDATED;
import static dev.rollcall.conformance.verify.jobs.Problem.Kind.WEAK_SPEC;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.Counterexamples;
import dev.rollcall.conformance.model.DivergenceCause;
import dev.rollcall.conformance.model.FollowedSteps;
import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.SpecHash;
import dev.rollcall.conformance.model.Witnesses;
import dev.rollcall.conformance.mutate.SpecMutants;
import dev.rollcall.conformance.mutate.StoredCounterexamples;
import dev.rollcall.conformance.prove.cover.Covers;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.RunStats;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcMessages;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.UnpatchedTlc;
import dev.rollcall.conformance.tlc.WalkOptions;
import dev.rollcall.conformance.tlc.WalkResult;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.verify.plan.RunFiles;
import dev.rollcall.conformance.verify.plan.SetPolicy;
import dev.rollcall.conformance.verify.plan.WitnessFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The jobs that run TLC on the specification alone: models, walks, witnesses and mutants. Thread-safe. */
public final class SpecJobs {
  private final RunFiles files;
  private final String command;
  private final SetPolicy policy;
  private final Witnesses witnesses;
  private final SpecMutants mutants;
  private final StoredCounterexamples counterexamples;
  private final Covers covers;

  /** @param command the name of the command-line tool, for the commands that messages suggest */
  public SpecJobs(RunFiles files, SetPolicy policy, String command) throws IOException {
    this.files = files;
    this.policy = policy;
    this.command = command;
    this.counterexamples = StoredCounterexamples.read(files.specDir());
    this.witnesses = new Witnesses(files.specDir(), files.workDir().resolve("witnesses"));
    this.mutants = new SpecMutants(files.specDir(), files.workDir().resolve("mutants"));
    this.covers = new Covers(files.specDir(), files.workDir().resolve("covers"));
  }

  /** @param proofs the properties that each proof has established; TLC skips them if the proof applies to this model */
  public JobFindings.Model modelCheck(Manifest.Model model, Map<Manifest.Proof, Set<String>> proofs,
      ProgressListener progress) throws IOException {
    List<Problem> problems = new ArrayList<>();
    Set<String> proved = new HashSet<>();
    for (Map.Entry<Manifest.Proof, Set<String>> proof : proofs.entrySet()) {
      covers.mismatch(proof.getKey(), proof.getValue(), model).ifPresentOrElse(
          reason -> problems.add(MISCONFIGURED.ofModel(model.name(), "the proof "
              + proof.getKey().name() + " does not cover it: " + reason + "\nremove it from \"covers\" in "
              + Manifest.FILE + ", or make it an instance of the proof")),
          () -> proved.addAll(proof.getValue()));
    }
    proofs.keySet().forEach(proof -> proved.removeAll(proof.rechecked()));
    List<String> skipped = model.config(files.specDir()).properties().stream().filter(proved::contains).toList();
    ModelCheck.Result checked = skipped.isEmpty() ? ModelCheck.run(files.specDir(), model, progress)
        : ModelCheck.run(files.specDir(), model, progress, proved, files.workDir().resolve("models"));
    RunStats stats = checked.result().stats();
    Outcome outcome = checked.result().outcome();
    String shown = counterexample(model, checked.result().spec(), outcome, files, command)
        + reproduceHint("check " + model.name());
    checked.failures()
        .forEach(text -> problems.add(refuted(model, outcome, "model " + model.name() + ": " + text + shown, files)));
    return new JobFindings.Model(model.system(), model.conformance(),
        new Verdict.ModelRow(model.name(), model.about(), problems.isEmpty(), outcome instanceof Outcome.Passed,
            outcome instanceof Outcome.Violated violated ? violated.property() : "", checked.properties(),
            stats.distinct(), stats.transitions(), stats.depth(), stats.seconds(), checked.result().warnings(),
            skipped),
        checked.pin(), checked.isSpecError(), checked.result().messages(), problems);
  }

  /** Describes a failed TLC run as a problem, and attaches the counterexample file, if any. */
  static Problem refuted(Manifest.Configured entry, Outcome outcome, String text, RunFiles files) {
    Problem problem = Problem.Kind.VIOLATED.of(entry.name(), text);
    return outcome instanceof Outcome.Violated violated && !violated.counterexample().steps().isEmpty()
        ? problem.withTrace(Counterexamples.file(entry, violated, files.counterexamplesDir())) : problem;
  }

  /** Returns whether a mutant changes one of these definitions. */
  public boolean mutatesAny(Manifest.Mutant mutant, Set<String> definitions) {
    return !definitions.isEmpty() && definitions.contains(mutants.definitionOf(mutant));
  }

  /**
   * Returns whether editing these definitions has removed the text that the mutant changes, or the property that it
   * must violate.
   */
  public boolean isOutdated(Manifest.Mutant mutant, Set<String> definitions) {
    return (mutatesAny(mutant, definitions) || definitions.contains(mutant.violates())) && !mutants.fits(mutant);
  }

  /** Checks a model with both the engine's TLC and an unpatched TLC, and reports any difference. */
  public JobFindings.Recheck compare(Manifest.Model model, ProgressListener progress) throws IOException {
    CheckResult patched = ModelCheck.run(files.specDir(), model, progress).result();
    return new JobFindings.Recheck(
        UnpatchedTlc.difference(ModelCheck.runOf(files.specDir(), model, progress), patched).stream()
            .map(difference -> MISCONFIGURED.ofModel(model.name(), difference
                + "\nif the model depends on a bug of TLC that the engine corrects, avoid that construct; the Javadoc "
                + "of TlcHooks describes these bugs. Otherwise report this as a bug of the engine"))
            .toList());
  }

  /** Writes the counterexample, and returns its text with a leading newline; empty if no property is violated. */
  static String counterexample(Manifest.Configured entry, SpecInfo spec, Outcome outcome, RunFiles files,
      String command) throws IOException {
    return Counterexamples.write(entry, entry.runIn(files.specDir()), spec, outcome, files.counterexamplesDir(),
        command + " check").map(text -> "\n" + text).orElse("");
  }

  public JobFindings.Witness exportWitness(Manifest.Witness witness) throws IOException {
    Witnesses.Result found = files.witnesses().find(witnesses, witness);
    // A full verification searches from scratch, because replaying the checked-in trace cannot reveal a shorter one.
    Witnesses.Result shortest = found.passed() && policy.isExhaustive() ? witnesses.find(witness) : found;
    Problem.Kind kind = shortest.trace().isPresent() ? OUTDATED : WEAK_SPEC;
    List<Problem> problems = new ArrayList<>();
    String cause = shortest.result().passed() ? whyUnreachable(witness) : "";
    shortest.problems()
        .forEach(text -> problems.add(kind.of(witness.name(), "witness " + witness.name() + ": " + text + cause)));
    files.witnesses().difference(found, command + " export --witnesses")
        .ifPresent(text -> problems.add(OUTDATED.of(witness.name(), text)));
    Optional<Trace> trace = (shortest.passed() ? found : shortest).trace();
    String renewed = "";
    if (!problems.isEmpty() && trace.isPresent()) {
      Path file = files.regeneratedWitness(witness.name());
      Files.createDirectories(file.resolveSibling(""));
      renewed = Hash.of(Files.writeString(file, WitnessFiles.text(witness, trace.get())));
    }
    return new JobFindings.Witness(new Verdict.WitnessRow(witness.name(), trace.isPresent(),
        trace.map(steps -> steps.states().size()).orElse(0)), renewed, problems);
  }

  /** Names the guard that stops the committed trace of an unreachable witness, if there is one, and the remedy. */
  private String whyUnreachable(Manifest.Witness witness) {
    return files.witnesses().read(witness)
        .map(trace -> TraceState.steps(trace.states()))
        .flatMap(
            steps -> Tlc.evaluate(witness.runIn(files.specDir()), spec -> FollowedSteps.untilForbidden(spec, steps)))
        .flatMap(followed -> followed.guards().stream().findFirst()
            .map(guard -> ". In its committed trace, " + followed.forbidden() + " is now refused by "
                + DivergenceCause.describe(guard)))
        .orElse("") + "\nChange the witness in " + witness.module() + ".tla, or the constraints in its configuration.";
  }

  /** @param hasModelPassed whether the unmutated spec has passed with the mutant's configuration in this run */
  public JobFindings.Mutant checkMutant(Manifest.Mutant mutant, boolean hasModelPassed) {
    try {
      SpecMutants.Result result = counterexamples.of(mutant.name()).filter(steps -> !policy.isExhaustive())
          .flatMap(
              steps -> hasModelPassed ? mutants.followWithoutBaseline(mutant, steps) : mutants.follow(mutant, steps))
          .orElseGet(() -> hasModelPassed ? mutants.runWithoutBaseline(mutant) : mutants.run(mutant));
      if (result.result().outcome() instanceof Outcome.SpecError) {
        return notRun(mutant, result.finding());
      }
      return result.killed() && result.result().outcome() instanceof Outcome.Violated violated
          ? new JobFindings.Mutant(new Verdict.MutantRow(mutant.name(), true, mutant.violates(), List.of()),
              StoredCounterexamples.steps(violated.counterexample()), List.of())
          : survived(mutant, result.what(), result.finding());
    } catch (BadManifestException e) {
      // Report a malformed mutant as an ordinary problem, so that the other jobs still run.
      return notRun(mutant, e.getMessage());
    }
  }

  private static JobFindings.Mutant notRun(Manifest.Mutant mutant, String reason) {
    return new JobFindings.Mutant(new Verdict.MutantRow(mutant.name(), false, reason, List.of()), List.of(), List.of(
        WEAK_SPEC.of(mutant.name(),
            "spec mutant " + mutant.name() + " does not fit the spec, and did not run: " + reason)));
  }

  private JobFindings.Mutant survived(Manifest.Mutant mutant, String what, String finding) {
    return new JobFindings.Mutant(new Verdict.MutantRow(mutant.name(), false, finding, List.of()), List.of(),
        List.of(WEAK_SPEC.of(mutant.name(), "spec mutant " + mutant.name() + " (" + what + ") was not refuted by "
            + mutant.violates() + ": " + finding + reproduceHint("mutants " + mutant.name() + " --in spec"))));
  }

  private String reproduceHint(String arguments) {
    return "\nto see it again: " + command + " " + arguments;
  }

  public JobFindings.Walk exportWalks(Manifest.Walk walk, long seed) throws IOException {
    TlcMessages messages = new TlcMessages();
    TlcRun run = walk.runIn(files.specDir()).withMessages(messages);
    WalkResult result = Tlc.walk(run,
        new WalkOptions(seed, walk.count(), walk.length()));
    TraceHeader header = SpecHash.recordedIn(walk.header(result.spec()), run).withSeed(Long.toString(seed));
    List<Trace> traces = result.traces().stream().map(states -> new Trace(header, states)).toList();
    TraceFiles.write(files.walksDir(walk.name()), traces);
    List<Problem> problems = result.outcome() instanceof Outcome.Passed ? List.of()
        : List.of(refuted(walk, result.outcome(), "walk " + walk.name() + ": " + ModelCheck.describe(result.outcome())
            + counterexample(walk, result.spec(), result.outcome(), files, command), files));
    return new JobFindings.Walk(new Verdict.WalkRow(walk.name(), problems.isEmpty(), traces.size(),
        traces.stream().mapToLong(Trace::steps).sum()), Hash.of(files.walksDir(walk.name())), messages.all(),
        problems);
  }
}
