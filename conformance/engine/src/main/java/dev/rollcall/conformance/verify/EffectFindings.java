package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.EffectCoverage;
import dev.rollcall.conformance.report.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The test coverage of each action's store writes, merged over all explored models of a system. Immutable. */
final class EffectFindings {
  private final String system;
  private final EffectCoverage coverage;
  private final Map<String, String> impossible;

  /** @param impossible the coverage goals declared unreachable and the mutants declared unkillable, with reasons */
  EffectFindings(String system, List<JobFindings.Explored> explorations, Map<String, String> impossible) {
    this.system = system;
    this.coverage = explorations.stream().map(EffectFindings::withModel)
        .reduce(EffectCoverage.NONE, EffectCoverage::plus);
    this.impossible = new TreeMap<>(impossible);
  }

  private static EffectCoverage withModel(JobFindings.Explored explored) {
    Map<String, String> mutants = new TreeMap<>(explored.effects().mutants());
    mutants.replaceAll((name, step) -> step.isEmpty() ? "" : step + " in " + explored.row().name());
    return new EffectCoverage(explored.effects().situations(), mutants);
  }

  /**
   * Reports missed coverage goals and surviving mutants. Also reports wrong exemptions: an "unreachable" goal that was
   * reached, or an "unkillable" mutant that was killed.
   */
  List<String> missing() {
    List<String> problems = new ArrayList<>();
    String remedy = "\nMark a model that shows it with \"mutants\": true in the manifest, or list it with the reason "
        + "in impossibleEffects() of the system's factory";
    coverage.situations().forEach((situation, isMet) -> {
      if (!isMet && !impossible.containsKey(situation)) {
        problems.add("the implementation of " + system + " never took " + situation
            + " in this set, so an extra write would go unnoticed" + remedy);
      }
    });
    mutants().stream().filter(mutant -> !mutant.killed())
        .forEach(mutant -> problems.add("implementation mutant " + mutant.name() + " " + mutant.by() + remedy
            + ". If the mutant drops a write that the specification does not have, remove that write from the class"));
    impossible.forEach((name, reason) -> {
      if (coverage.situations().getOrDefault(name, false) || !coverage.mutants().getOrDefault(name, "").isEmpty()) {
        problems.add(name + " is listed as impossible in " + system + " (" + reason + "), but a model shows it; "
            + "remove it from impossibleEffects()");
      }
    });
    return problems;
  }

  /** Returns the results of the mutants that drop or add a store write. Omits those that survived as expected. */
  List<Verdict.MutantRow> mutants() {
    List<Verdict.MutantRow> rows = new ArrayList<>();
    String check = Check.TRANSITION.title();
    coverage.mutants().forEach((mutant, step) -> {
      String name = mutant + " (" + system + ")";
      if (!step.isEmpty()) {
        rows.add(new Verdict.MutantRow(name, true, check + ": " + step, List.of(check)));
      } else if (!impossible.containsKey(mutant)) {
        rows.add(new Verdict.MutantRow(name, false, "survived every step of its action", List.of()));
      }
    });
    return rows;
  }
}
