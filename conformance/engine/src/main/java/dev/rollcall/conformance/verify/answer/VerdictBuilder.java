package dev.rollcall.conformance.verify.answer;

import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.report.Checkout;
import dev.rollcall.conformance.report.MessageRow;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.jobs.JobFindings;
import dev.rollcall.conformance.verify.jobs.Problem;
import dev.rollcall.conformance.verify.jobs.SuiteReplayer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects the results of a run and builds its verdict. The run may cover a whole manifest or a single module. It
 * checks nothing, and reads and writes no file. Not thread-safe.
 */
public final class VerdictBuilder {
  private final long startNanos;
  private final ModelSet set;
  private final long seed;
  private final Checkout checkout;

  private final List<Verdict.ProofRow> proofs = new ArrayList<>();
  private final List<Verdict.ModelRow> models = new ArrayList<>();
  private final List<Verdict.WitnessRow> witnesses = new ArrayList<>();
  private final List<Verdict.WalkRow> walks = new ArrayList<>();
  private final List<Verdict.MutantRow> specMutants = new ArrayList<>();
  private final List<Verdict.TheoremRow> theorems = new ArrayList<>();
  private final List<Verdict.ExportRow> exports = new ArrayList<>();
  private final Map<String, Long> specTaken = new TreeMap<>();
  private final Set<String> neverTaken = new LinkedHashSet<>();
  private final List<MessageRow> messages = new ArrayList<>();
  private boolean isSpecError;
  private boolean areClaimsPinned;

  private final List<Verdict.ExplorationRow> explorations = new ArrayList<>();
  private final List<Verdict.SuiteRow> suites = new ArrayList<>();
  private final List<Verdict.SimulationRow> simulations = new ArrayList<>();
  private final List<Verdict.MutantRow> codeMutants = new ArrayList<>();
  private ActionCoverage coverage = new ActionCoverage();

  private final List<String> cached = new ArrayList<>();
  private final Set<Verdict.NotRun> notRun = new LinkedHashSet<>();

  /** Starts the run's clock. */
  public VerdictBuilder(ModelSet set, long seed, Checkout checkout) {
    this(set, seed, checkout, System.nanoTime());
  }

  private VerdictBuilder(ModelSet set, long seed, Checkout checkout, long startNanos) {
    this.startNanos = startNanos;
    this.set = set;
    this.seed = seed;
    this.checkout = checkout;
  }

  /** Returns a builder without results for a run that starts again. Its clock continues. */
  public VerdictBuilder restarted() {
    return new VerdictBuilder(set, seed, checkout, startNanos);
  }

  /** @param taken the number of transitions of each action */
  public void addModel(Verdict.ModelRow row, Map<String, Long> taken) {
    models.add(row);
    taken.forEach((action, count) -> specTaken.merge(action, count, Long::sum));
  }

  public void addNeverTaken(List<String> actions) {
    neverTaken.addAll(actions);
  }

  public void addTheorems(List<Verdict.TheoremRow> rows) {
    theorems.addAll(rows);
  }

  public void addMessages(List<MessageRow> rows) {
    messages.addAll(rows);
  }

  public void addExport(Path directory, long traces) {
    if (traces > 0) {
      exports.add(new Verdict.ExportRow(directory.toString(), traces));
    }
  }

  public void addExplorations(List<Verdict.ExplorationRow> rows, ActionCoverage steps) {
    explorations.addAll(rows);
    coverage.add(steps);
  }

  public void skip(Verdict.NotRun check) {
    notRun.add(check);
  }

  public void addJobs(JobFindings found) {
    for (JobFindings.Proof proof : found.proofs()) {
      if (proof.notRun().isEmpty()) {
        proofs.add(proof.row());
      } else {
        skip(Verdict.NotRun.ofProof(proof.row().name(), proof.notRun()));
      }
    }
    found.models().forEach(model -> addModel(model.row(), model.pin().actions()));
    found.witnesses().forEach(witness -> witnesses.add(witness.row()));
    found.walks().forEach(walk -> walks.add(walk.row()));
    found.mutants().forEach(mutant -> specMutants.add(mutant.row()));
    addExplorations(found.explorations().stream().map(JobFindings.Explored::row).toList(), found.coverage());
    addMessages(MessageRow.of(found.messages()));
    cached.addAll(found.cached());
    isSpecError = found.hasSpecError();
  }

  public void addReplays(SuiteReplayer replayer) {
    suites.addAll(replayer.rows());
    coverage.add(replayer.coverage());
    cached.addAll(replayer.reused());
  }

  public void addCodeMutants(List<Verdict.MutantRow> rows) {
    codeMutants.addAll(rows);
  }

  public void addSimulation(Verdict.SimulationRow row, boolean isCached) {
    simulations.add(row);
    if (isCached) {
      cached.add(row.name());
    }
  }

  public void setClaimsPinned(boolean arePinned) {
    areClaimsPinned = arePinned;
  }

  /** Marks the model of this name as failed, if there is one. */
  public void markOutdated(String name) {
    models.replaceAll(row -> row.name().equals(name) ? row.failed() : row);
  }

  /**
   * Marks the run as stopped early. Discards its coverage, which is incomplete, and replaces all notes on skipped
   * checks with the given one.
   */
  public void markStopped(Verdict.NotRun rest) {
    specTaken.clear();
    neverTaken.clear();
    codeMutants.clear();
    coverage = new ActionCoverage();
    notRun.clear();
    skip(rest);
  }

  /** Returns the verdict, which is a pass if there is no problem. */
  public Verdict build(Verdict.ScopeRow scope, List<Problem> problems, Verdict.Answer answer) {
    Verdict.OfSpec ofSpec = new Verdict.OfSpec(List.copyOf(models), List.copyOf(neverTaken), List.copyOf(witnesses),
        List.copyOf(walks), List.copyOf(specMutants), new TreeMap<>(specTaken), isSpecError, List.copyOf(cached),
        List.copyOf(proofs));
    Verdict.OfProduction ofCode = new Verdict.OfProduction(List.copyOf(explorations), List.copyOf(suites),
        List.copyOf(notRun), List.copyOf(codeMutants), new LinkedHashMap<>(coverage.counts()),
        coverage.refusals().counts());
    List<String> texts = problems.stream().map(Problem::text).toList();
    return new Verdict(set.toString(), seed, ofSpec, ofCode, texts, (System.nanoTime() - startNanos) / 1e9)
        .with(checkout, answer)
        .withEvidence(exports, new Verdict.ClaimResults(areClaimsPinned, List.copyOf(theorems)))
        .withSimulations(simulations).withMessages(messages).withScope(scope);
  }
}
