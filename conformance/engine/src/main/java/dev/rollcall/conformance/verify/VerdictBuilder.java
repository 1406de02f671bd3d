package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.Claims;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.report.Checkout;
import dev.rollcall.conformance.report.MessageRow;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.report.Verdict.Answer;
import dev.rollcall.conformance.verify.Problem.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Concludes a {@link Verification}: explains a failure or records a new baseline, and builds the verdict. */
final class VerdictBuilder {
  private final long startNanos = System.nanoTime();
  private final VerifyOptions options;
  /** The systems and models that were asked for. The scope may have more. */
  private final List<String> names;
  private final Verification.Advice advice;
  private final Problems problems;
  private final Optional<Port> port;
  private final Supplier<List<String>> editedSources;
  private final Checkout checkout;
  private final List<Verdict.SimulationRow> simulations = new ArrayList<>();
  private final List<MissedWitnesses> missedWitnesses = new ArrayList<>();
  private final List<Verdict.TheoremRow> theorems = new ArrayList<>();
  private final List<String> cachedStages = new ArrayList<>();
  private final List<Verdict.NotRun> skippedStages = new ArrayList<>();

  /** Records the start time and the Git commit, and so must be called before the first stage. */
  VerdictBuilder(VerifyOptions options, List<String> names, Verification.Advice advice, Problems problems,
      Optional<Port> port, Supplier<List<String>> editedSources) throws InterruptedException {
    this.options = options;
    this.names = names;
    this.advice = advice;
    this.problems = problems;
    this.port = port;
    this.editedSources = editedSources;
    this.checkout = Checkout.of(options.specDir());
  }

  void add(Verdict.SimulationRow row, boolean isCached) {
    simulations.add(row);
    if (isCached) {
      cachedStages.add(row.name());
    }
  }

  void add(MissedWitnesses missed) {
    missedWitnesses.add(missed);
  }

  void skip(Verdict.NotRun stage) {
    skippedStages.add(stage);
  }

  /** Returns the verdict. If the run stopped early, omits the incomplete results for coverage and code mutants. */
  Verdict build(Scope scope, JobScheduler jobs, TraceReplays replays, EvidenceCheck evidence,
      Optional<Verification.Generator> accepting) throws IOException {
    boolean accepts = accepting.isPresent();
    Manifest manifest = scope.selected();
    GeneratedFiles generated = new GeneratedFiles(options, scope);
    Meanings meanings = new Meanings(options);
    if (!problems.hasAnyUpTo(Kind.UNTESTED)) {
      problems.add(generated.compareClaims(meanings, this::skip));
      missedWitnesses.forEach(missed -> problems.add(missed.outdated()));
    }
    if (!problems.hasAnyUpTo(Kind.MISCONFIGURED)) {
      matchTheorems(scope, meanings, jobs.findings());
    }
    boolean isComplete = !problems.shouldStop();
    if (isComplete) {
      jobs.requireUnchangedInputs();
      requireUnchangedSources();
    }
    JobFindings found = jobs.findings();
    Answers answers = new Answers(options, manifest, jobs.changes(), advice, port.isPresent());
    List<Problem> all = problems.all();
    Answer answer = Answer.NONE;
    if (accepts && !problems.hasAnyUpTo(Kind.UNTESTED)) {
      List<String> lines = new ArrayList<>(answers.behaviour(all, found));
      lines.addAll(
          generated.accept(found, missedWitnesses, !all.isEmpty() || jobs.isEdited(), accepting.orElseThrow()));
      answer = new Answer("accepted", String.join("\n", lines), "");
      all = List.of();
    } else if (!all.isEmpty()) {
      answer = answers.of(all, found);
    }

    List<String> completeSystems = isComplete ? manifest.systems() : List.of();
    ActionCoverage coverage = isComplete ? found.coverage() : new ActionCoverage();
    completeSystems.forEach(system -> replays.of(system).forEach(store -> coverage.add(store.coverage())));
    List<Verdict.NotRun> notRun = isComplete
        ? Stream.concat(skipped(found, accepts ? Stream.empty() : generated.notCompared(), replays).stream(),
            notPlanned(manifest)).toList()
        : List.of(new Verdict.NotRun("the rest", problems.isAborted() ? "it needs an implementation of every action"
            : "the first problem ended the run; --no-fail-fast continues"));
    Verdict.OfProduction ofCode = new Verdict.OfProduction(
        found.explorations().stream().map(JobFindings.Explored::row).toList(), replays.suites(), notRun,
        completeSystems.stream().flatMap(evidence::mutants).toList(), new LinkedHashMap<>(coverage.counts()),
        coverage.refusals().counts());
    boolean isPinned = Files.exists(options.specDir().resolve(Claims.FILE));
    Verdict.OfSpec ofSpec = ofSpec(found, all, completeSystems, scope, evidence);
    return new Verdict(options.set().toString(), options.seed(), ofSpec, ofCode,
        all.stream().map(Problem::text).toList(), (System.nanoTime() - startNanos) / 1e9).with(checkout, answer)
        .withEvidence(exports(manifest, jobs), new Verdict.ClaimResults(isPinned, List.copyOf(theorems)))
        .withSimulations(simulations).withMessages(MessageRow.of(found.messages()))
        .withScope(new Verdict.ScopeRow(names, scope.leftOut(), port.map(Port::name).orElse("")));
  }

  private Stream<Verdict.NotRun> notPlanned(Manifest manifest) {
    List<Manifest.Model> models = manifest.modelsOf(options.set());
    return port.isPresent() ? port.get().notRun(models, options.specDir()).stream()
        : VerificationJobs.SetPolicy.of(options.set()).unsampled(models);
  }

  private void requireUnchangedSources() {
    List<String> edited = editedSources.get();
    if (!edited.isEmpty()) {
      problems.add(List.of(Kind.INCONSISTENT.of("", "the sources were edited during this run, which checked their "
          + "earlier version; run it again. Edited: " + TextLayout.joinFirst(edited, 3))));
    }
  }

  private void matchTheorems(Scope scope, Meanings meanings, JobFindings found) throws IOException {
    Manifest whole = scope.whole();
    TheoremEvidence evidence =
        new TheoremEvidence(options.specDir(), scope.selected(), whole, meanings, found.established());
    theorems.addAll(evidence.rows((theorem, reason) -> {
      if (whole.theoremsNeedEvidence()) {
        problems.add(List.of(Kind.WEAK_SPEC.of("", "THEOREM " + theorem + " has no evidence in any set: " + reason
            + "\nList its properties in the configuration of a model or proof, or delete the theorem.")));
      } else {
        skip(new Verdict.NotRun("THEOREM " + theorem, "no model or proof checks the whole statement"));
      }
    }));
  }

  /** Counts the walks and covering traces, and the committed witness traces that TLC has reproduced. */
  private List<Verdict.ExportRow> exports(Manifest manifest, JobScheduler jobs) {
    JobFindings found = jobs.findings();
    long walks = found.walks().stream().mapToLong(walk -> walk.row().traces()).sum();
    long covering = manifest.systems().stream().flatMap(system -> jobs.covering(system).stream())
        .mapToLong(JobFindings.Covering::written).sum();
    long witnesses = found.witnesses().stream().filter(witness -> witness.row().passed()).count();
    return Stream.of(new Verdict.ExportRow(options.exportDir().toString(), walks + covering),
        new Verdict.ExportRow(options.tracesDir().toString(), witnesses)).filter(row -> row.traces() > 0).toList();
  }

  private List<Verdict.NotRun> skipped(JobFindings found, Stream<Verdict.NotRun> pins, TraceReplays replays) {
    Stream<Verdict.NotRun> proofs = found.proofs().stream().filter(proof -> !proof.notRun().isEmpty())
        .map(proof -> Verdict.NotRun.ofProof(proof.row().name(), proof.notRun()));
    return Stream.of(proofs, pins, skippedStages.stream(), replays.skippedStores().stream()).flatMap(rows -> rows)
        .distinct().toList();
  }

  private Verdict.OfSpec ofSpec(JobFindings found, List<Problem> all, List<String> completeSystems, Scope scope,
      EvidenceCheck evidence) {
    List<String> outdated = all.stream().filter(each -> each.kind() == Kind.OUTDATED).map(Problem::subject).toList();
    return new Verdict.OfSpec(
        found.models().stream().map(JobFindings.Model::row)
            .map(row -> outdated.contains(row.name()) ? row.failed() : row).toList(),
        completeSystems.stream().filter(scope.wholeSystems()::contains)
            .flatMap(system -> evidence.neverTaken(system).stream()).distinct().sorted().toList(),
        found.witnesses().stream().map(JobFindings.Witness::row).toList(),
        found.walks().stream().map(JobFindings.Walk::row).toList(),
        found.mutants().stream().map(JobFindings.Mutant::row).toList(),
        completeSystems.isEmpty() ? Map.of() : found.taken(),
        found.models().stream().anyMatch(JobFindings.Model::isSpecError),
        Stream.concat(found.cached().stream(), cachedStages.stream()).toList(),
        found.proofs().stream().filter(proof -> proof.notRun().isEmpty()).map(JobFindings.Proof::row).toList());
  }
}
