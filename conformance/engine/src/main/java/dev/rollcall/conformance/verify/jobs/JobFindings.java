package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.EffectCoverage;
import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.model.Pin;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.verify.plan.RunFiles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The results of a run's jobs, from which the verdict is built.
 *
 * @param compared the number of models that were compared with an unpatched TLC
 * @param cached the names of the jobs whose results came from the cache
 */
public record JobFindings(
    List<Model> models, List<Explored> explorations, List<Witness> witnesses, List<Walk> walks, List<Mutant> mutants,
    List<Proof> proofs, List<Regression> regressions, long compared, List<String> cached) {
  /** The result of one job. It is cached as JSON. */
  public interface Finding {
    List<Problem> problems();

    /** Returns the warnings about the unmutated spec, and its output. */
    default List<TlcMessage> messages() {
      return List.of();
    }

    /** Returns whether the result may be reused until the job's inputs change. */
    default boolean mayBeCached() {
      return problems().stream().allMatch(problem -> problem.kind() == Problem.Kind.OUTDATED);
    }

    /** Returns whether the trace files of a cached result are unchanged since its job wrote them. */
    default boolean hasIntactFiles(RunFiles files) {
      return true;
    }

    /**
     * Returns whether the result may contain line numbers of the spec, so that even editing a comment invalidates it.
     */
    default boolean citesLines() {
      return !messages().isEmpty();
    }
  }

  /**
   * The result of model checking, before it is compared with the recorded counts and digest.
   *
   * @param conformance whether the implementation is explored against the model
   * @param isSpecError whether TLC could not parse or evaluate the spec
   */
  public record Model(String system, boolean conformance, Verdict.ModelRow row, Pin pin, boolean isSpecError,
      List<TlcMessage> messages, List<Problem> problems) implements Finding {}

  /**
   * The result of exploring the implementation within the bounds of a model.
   *
   * @param digest the expected digest of the spec's state graph; empty if each step was compared with a running TLC
   *     instead
   * @param performed the number of performed steps, by action
   * @param refused the number of refused steps, by action and reason
   * @param kills for each mutant and check, the first step at which the check killed the mutant
   * @param effects how well the exploration tested each action's store writes
   * @param faulted the actions that were tested with an injected store failure
   */
  public record Explored(
      String system, Verdict.ExplorationRow row, String digest, Map<String, Long> performed,
      Map<String, ? extends Map<String, Long>> refused, Map<String, Map<Check, String>> kills,
      EffectCoverage effects, List<String> faulted, List<Problem> problems)
      implements Finding {}

  /** The result of a check that adds no row to the verdict: a model on an unpatched TLC, or loading a mutant. */
  public record Recheck(List<Problem> problems) implements Finding {}

  /**
   * The result of a {@link TraceRegression}.
   *
   * @param renewed the witnesses whose traces were rewritten for the edited spec
   * @param traces the hash of those files
   * @param blocked for each witness whose steps the edited spec no longer allows, the first action that could not be
   *     taken
   * @param excluded for each witness whose trace leaves the model's bounds before its end, a constraint that it leaves
   * @param isSpecError whether TLC could not parse or evaluate the spec
   */
  public record Regression(List<String> renewed, String traces, Map<String, String> blocked,
      Map<String, String> excluded, boolean isSpecError, List<Problem> problems) implements Finding {
    @Override
    public boolean hasIntactFiles(RunFiles files) {
      return traces.equals(TraceRegression.hashOfRenewed(files, renewed));
    }
  }

  /** @param renewed the hash of the regenerated witness trace if the checked-in one is outdated; otherwise empty */
  public record Witness(Verdict.WitnessRow row, String renewed, List<Problem> problems) implements Finding {
    public boolean hasNewTrace() {
      return !renewed.isEmpty();
    }

    @Override
    public boolean hasIntactFiles(RunFiles files) {
      return !hasNewTrace() || renewed.equals(Hash.of(files.regeneratedWitness(row.name())));
    }
  }

  /** The result of exporting random walks; {@code traces} is the hash of the written files. */
  public record Walk(Verdict.WalkRow row, String traces, List<TlcMessage> messages, List<Problem> problems)
      implements Finding {
    @Override
    public boolean hasIntactFiles(RunFiles files) {
      return traces.equals(Hash.of(files.walksDir(row.name())));
    }
  }

  /**
   * The result of exporting transition-covering traces for replay on additional store backends.
   *
   * @param written the number of exported traces
   * @param suite the number of traces needed to cover every transition of the model
   * @param traces the hash of the written files
   */
  public record Covering(String model, int written, int suite, String traces, List<Problem> problems)
      implements Finding {
    @Override
    public boolean hasIntactFiles(RunFiles files) {
      return traces.equals(Hash.of(files.coveringDir(model)));
    }
  }

  /** @param steps the steps of the counterexample that killed the spec mutant */
  public record Mutant(Verdict.MutantRow row, List<String> steps, List<Problem> problems) implements Finding {}

  /** @param notRun the reason why the proof was skipped; empty if it ran */
  public record Proof(Verdict.ProofRow row, String notRun, List<TlcMessage> messages, List<Problem> problems)
      implements Finding {
    @Override
    public boolean mayBeCached() {
      // Do not cache the proof if the TLC cross-check timed out. TLC may get further on a less busy machine.
      return problems.isEmpty() && notRun.isEmpty() && !row.crossCheck().result().equals("timed_out");
    }

    @Override
    public boolean citesLines() {
      return !messages.isEmpty() || row.proved().size() < row.properties().size();
    }
  }

  /** The result of running the proofs on spec mutants; {@code isRun} is false if Z3 is unavailable. */
  public record MutantProofs(boolean isRun, List<Problem> problems) implements Finding {
    @Override
    public boolean mayBeCached() {
      return isRun && problems.isEmpty();
    }
  }

  /** Returns a copy whose model-checking and exploration results are limited to one system under test. */
  public JobFindings of(String system) {
    return new JobFindings(
        models.stream().filter(m -> m.system().equals(system)).toList(),
        explorations.stream().filter(e -> e.system().equals(system)).toList(), witnesses, walks, mutants, proofs,
        regressions, compared, cached);
  }

  public boolean hasSpecError() {
    return models.stream().anyMatch(Model::isSpecError) || regressions.stream().anyMatch(Regression::isSpecError);
  }

  /** Returns the warnings and the output, by the name of each model, walk and proof. */
  public Map<String, List<TlcMessage>> messages() {
    Map<String, List<TlcMessage>> all = new LinkedHashMap<>();
    BiConsumer<String, Finding> add =
        (name, finding) -> all.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(finding.messages());
    models.forEach(model -> add.accept(model.row().name(), model));
    walks.forEach(walk -> add.accept(walk.row().name(), walk));
    proofs.forEach(proof -> add.accept(proof.row().name(), proof));
    return all;
  }

  /** Returns, for each model and proof that has passed, the properties that it established. */
  public Map<String, Collection<String>> established() {
    Map<String, Collection<String>> properties = new TreeMap<>();
    models.stream().map(Model::row).filter(Verdict.ModelRow::explored)
        .forEach(row -> properties.put(row.name(), row.properties()));
    proofs.stream().map(Proof::row).filter(Verdict.ProofRow::passed)
        .forEach(row -> properties.put(row.name(), row.proved()));
    return properties;
  }

  /**
   * Returns the number of transitions of each action, summed over the models against which the implementation is
   * checked.
   */
  public Map<String, Long> taken() {
    Map<String, Long> taken = new TreeMap<>();
    models.stream().filter(Model::conformance)
        .forEach(model -> model.pin().actions().forEach((action, count) -> taken.merge(action, count, Long::sum)));
    return taken;
  }

  /** Returns the actions that fired in no model, and are therefore unchecked. */
  public List<String> neverTaken() {
    return taken().entrySet().stream().filter(action -> action.getValue() == 0).map(Map.Entry::getKey).toList();
  }

  /** Returns how often the implementation performed and refused each action during exploration. */
  public ActionCoverage coverage() {
    ActionCoverage coverage = new ActionCoverage();
    explorations.forEach(explored -> coverage.add(coverageOf(explored.performed(), explored.refused())));
    return coverage;
  }

  static ActionCoverage coverageOf(Map<String, Long> performed, Map<String, ? extends Map<String, Long>> refused) {
    ActionCoverage coverage = new ActionCoverage();
    performed.forEach(coverage::count);
    refused.forEach(
        (action, reasons) -> reasons.forEach((reason, count) -> coverage.refusals().count(action, reason, count)));
    return coverage;
  }

  /** Returns the first step that killed each implementation mutant, by mutant and check. */
  public Map<String, Map<Check, String>> kills() {
    Map<String, Map<Check, String>> all = new TreeMap<>();
    explorations.forEach(explored -> explored.kills().forEach((mutant, checks) -> {
      Map<Check, String> kills = all.computeIfAbsent(mutant, name -> new EnumMap<>(Check.class));
      checks.forEach((check, step) -> kills.putIfAbsent(check, step + " in " + explored.row().name()));
    }));
    return all;
  }
}
