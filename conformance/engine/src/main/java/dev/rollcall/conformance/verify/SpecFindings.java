package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.EffectCoverage;
import dev.rollcall.conformance.model.Pin;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.report.Verdict;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What TLC's jobs found, each as it goes into the verdict.
 *
 * @param compared how many models were compared with an unpatched TLC
 * @param kept the names of those that an earlier run did
 */
record SpecFindings(
    List<Model> models, List<Explored> explorations, List<Witness> witnesses, List<Walk> walks, List<Mutant> mutants,
    List<Proof> proofs, long compared, List<String> kept) {
  static final SpecFindings NONE =
      new SpecFindings(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), 0, List.of());

  /** What one job found. */
  interface Finding {
    /** Returns what is wrong. */
    List<Problem> problems();

    /** Returns whether the result will be the same until something that it depends on changes. */
    default boolean mayBeKept() {
      return problems().stream().allMatch(problem -> problem.kind() == Problem.Kind.OUTDATED);
    }
  }

  /**
   * A model, whatever its pins say.
   *
   * @param isSpecError whether the problem is the spec's text rather than what it says
   */
  record Model(String system, Verdict.ModelRow row, Pin pin, boolean isSpecError, List<Problem> problems)
      implements Finding {}

  /**
   * A model that production was taken through.
   *
   * @param digest of the spec's state graph with which it was compared; empty if it ran beside TLC
   * @param performed steps by action
   * @param refused refused tries by action and reason
   * @param noticed variant to check to the first step at which that check noticed it
   * @param effects what its steps showed of the effects of actions
   */
  record Explored(
      String system, Verdict.ExplorationRow row, String digest, Map<String, Long> performed,
      Map<String, ? extends Map<String, Long>> refused, Map<String, Map<Check, String>> noticed,
      EffectCoverage effects, List<Problem> problems)
      implements Finding {}

  /** A model that was also checked by an unpatched TLC. */
  record Comparison(List<Problem> problems) implements Finding {}

  /** The unmutated spec along the counterexamples of mutants. */
  record Suspicion(List<Problem> problems) implements Finding {}

  /** @param renewed the hash of the trace that was written because the committed one is outdated; else empty */
  record Witness(Verdict.WitnessRow row, String renewed, List<Problem> problems) implements Finding {
    boolean hasNewTrace() {
      return !renewed.isEmpty();
    }
  }

  /** Random walks, with the hash of the traces that were written. */
  record Walk(Verdict.WalkRow row, String traces, List<Problem> problems) implements Finding {}

  /**
   * Traces for other stores.
   *
   * @param written how many there are now
   * @param suite how many it takes for every transition of the model
   * @param traces the hash of the traces that were written
   */
  record Covering(String model, int written, int suite, String traces, List<Problem> problems) implements Finding {}

  /** @param steps of its counterexample */
  record Mutant(Verdict.MutantRow row, List<String> steps, List<Problem> problems) implements Finding {}

  /** A proof, with the reason if it was not run; empty if it was. */
  record Proof(Verdict.ProofRow row, String notRun, List<Problem> problems) implements Finding {
    @Override
    public boolean mayBeKept() {
      // A cross-check that reached its time limit may get further on a machine with less load.
      return problems.isEmpty() && notRun.isEmpty() && !row.crossCheck().result().equals("timed_out");
    }
  }

  /**
   * What became of the proofs of mutants.
   *
   * @param isRun false if there is no prover
   */
  record MutantProofs(boolean isRun, List<Problem> problems) implements Finding {
    @Override
    public boolean mayBeKept() {
      return isRun && problems.isEmpty();
    }
  }

  /** Returns what concerns the models of one system. */
  SpecFindings of(String system) {
    return new SpecFindings(
        models.stream().filter(m -> m.system().equals(system)).toList(),
        explorations.stream().filter(e -> e.system().equals(system)).toList(), witnesses, walks, mutants, proofs,
        compared, kept);
  }

  /** Transitions by action, over all models. */
  Map<String, Long> taken() {
    Map<String, Long> taken = new TreeMap<>();
    models.forEach(model -> model.pin().actions().forEach((action, count) -> taken.merge(action, count, Long::sum)));
    return taken;
  }

  /** Actions that no model took: a run in which an action never fires shows nothing about it. */
  Collection<String> neverTaken() {
    return taken().entrySet().stream().filter(action -> action.getValue() == 0).map(Map.Entry::getKey).toList();
  }

  /** Steps performed and refused by production while it was explored. */
  ActionCoverage coverage() {
    ActionCoverage coverage = new ActionCoverage();
    for (Explored explored : explorations) {
      explored.performed().forEach(coverage::count);
      explored.refused().forEach((action, reasons) -> reasons
          .forEach((reason, count) -> coverage.refusals().count(action, reason, count)));
    }
    return coverage;
  }

  /** For every mutant of production the checks that noticed it, each with the first step. */
  Map<String, Map<Check, String>> noticed() {
    Map<String, Map<Check, String>> all = new TreeMap<>();
    explorations.forEach(explored -> explored.noticed().forEach((mutant, checks) -> {
      Map<Check, String> noticed = all.computeIfAbsent(mutant, name -> new EnumMap<>(Check.class));
      checks.forEach((check, step) -> noticed.putIfAbsent(check, step + " in " + explored.row().name()));
    }));
    return all;
  }
}
