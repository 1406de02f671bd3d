package dev.rollcall.conformance.verify.evidence;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Manifest.Evidence;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.jobs.JobFindings;
import dev.rollcall.conformance.verify.jobs.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that each protocol action of one system has four kinds of evidence. It must be explored, be tested with
 * injected store failures, be enabled in a liveness model, and be taken by complete members in a simulation. Immutable.
 *
 * <p>For the models of this run, the check uses the run's own results. For the models of larger sets, it trusts the
 * pins, even stale ones, because a run of those sets repeats the check on fresh results.
 */
public final class ActionEvidence {
  private enum Requirement {
    EXPLORATION(Evidence.exploration, "exploration", "never fires in any model", "Add a model that enables it"),
    FAULTS(Evidence.faults, "store failures", "meets no store failure in any model",
        "Set \"faults\": true for a model that enables it"),
    LIVENESS(Evidence.liveness, "liveness", "is enabled in no liveness model",
        "It may prevent progress. Enable it, together with failures, in a model with \"liveness\": true"),
    MEMBERS(Evidence.members, "simulation", "is never taken by whole members",
        "Make members take it, by themselves or on request, and list a witness whose trace takes it");

    private final Evidence evidence;
    private final String title;
    private final String finding;
    private final String remedy;

    Requirement(Evidence evidence, String title, String finding, String remedy) {
      this.evidence = evidence;
      this.title = title;
      this.finding = finding;
      this.remedy = remedy;
    }
  }

  /**
   * A kind of evidence that comes from models rather than from a simulation.
   *
   * @param isChecked whether this run has produced the evidence for an action
   * @param checks whether a model produces the evidence for the actions that it enables
   */
  private record OfModels(Requirement requirement, Predicate<String> isChecked, Predicate<Manifest.Model> checks) {}

  /** A check of an action that this run omits, and that runs in the given larger model set. */
  public record Deferred(String check, ModelSet set) {}

  private final Manifest manifest;
  private final ModelSet set;
  private final String system;
  private final List<String> actions;
  private final JobFindings found;

  /** @param found the results of this system */
  public ActionEvidence(Manifest manifest, ModelSet set, String system, Set<String> actions, JobFindings found) {
    this.manifest = manifest;
    this.set = set;
    this.system = system;
    this.actions = actions.stream().sorted().toList();
    this.found = found;
  }

  /** Reports the evidence that no model of any set provides. Also reports exemptions that are stale. */
  public List<Problem> missingInModels() {
    return ofModels().flatMap(each -> missing(each.requirement, each.isChecked,
        action -> largerSet(each, action).isPresent()).stream()).toList();
  }

  /**
   * Reports the actions that no simulation took. This is never deferred to a larger model set, because simulations
   * follow the same witnesses in every set.
   */
  public List<Problem> missingInSimulation(Set<String> taken) {
    return missing(Requirement.MEMBERS, taken::contains, action -> false);
  }

  /** Reports the exemptions that name no protocol action. This needs no results. */
  public List<Problem> unknownExemptions() {
    return Problem.Kind.WEAK_SPEC.of(system, Stream.of(Requirement.values())
        .map(each -> new Exemptions(manifest, system, each.evidence))
        .flatMap(exemptions -> exemptions.invalid(actions::contains, any -> false).stream()).toList());
  }

  public Stream<Deferred> deferred() {
    return ofModels().flatMap(each -> actions.stream().filter(each.isChecked.negate())
        .flatMap(action -> largerSet(each, action).stream()
            .map(larger -> new Deferred(each.requirement.title + " of " + action, larger))));
  }

  /** Returns one note for all deferred checks, with the command that runs them. */
  public static Optional<Verdict.NotRun> note(List<Deferred> deferred, String command) {
    String checks = deferred.stream().map(Deferred::check).distinct().collect(Collectors.joining(", "));
    return deferred.stream().map(Deferred::set).max(Comparator.naturalOrder())
        .map(larger -> new Verdict.NotRun(checks, "left to the " + larger + " set; run " + command + " verify"
            + (larger == ModelSet.STANDARD ? "" : " --" + larger)));
  }

  private Stream<OfModels> ofModels() {
    return Stream.of(
        new OfModels(Requirement.EXPLORATION, action -> hasFired(action, Manifest.Model::conformance),
            Manifest.Model::conformance),
        new OfModels(Requirement.FAULTS, this::hasMetFailure, model -> model.conformance() && model.faults()),
        new OfModels(Requirement.LIVENESS, action -> hasFired(action, Manifest.Model::liveness),
            Manifest.Model::liveness));
  }

  private List<Problem> missing(Requirement required, Predicate<String> isChecked, Predicate<String> isDeferred) {
    Exemptions exemptions = new Exemptions(manifest, system, required.evidence);
    List<Problem> problems = new ArrayList<>();
    for (String action : actions) {
      if (!isChecked.test(action) && !isDeferred.test(action) && !exemptions.contains(action)) {
        problems.add(Problem.Kind.WEAK_SPEC.of(action, "action " + action + " " + required.finding + " of " + system
            + "\n" + required.remedy + " in " + Manifest.FILE + ".\n" + exemptions.advice(action)));
      }
    }
    problems.addAll(
        Problem.Kind.WEAK_SPEC.of(system, exemptions.invalid(any -> true, isChecked.and(actions::contains))));
    return problems;
  }

  private boolean hasFired(String action, Predicate<Manifest.Model> kind) {
    return enabling(action, set).anyMatch(kind);
  }

  private boolean hasMetFailure(String action) {
    return found.explorations().stream().anyMatch(explored -> explored.faulted().contains(action));
  }

  /**
   * Returns the next larger set that provides the evidence. It may come from a quick model, because a quick run injects
   * only a sample of that model's store failures, and a standard run injects all.
   */
  private Optional<ModelSet> largerSet(OfModels required, String action) {
    return Stream.of(ModelSet.STANDARD, ModelSet.FULL).filter(larger -> !set.includes(larger))
        .filter(larger -> enabling(action, larger).anyMatch(required.checks)).findFirst();
  }

  private Stream<Manifest.Model> enabling(String action, ModelSet within) {
    return manifest.modelsOf(within).stream()
        .filter(model -> model.system().equals(system) && transitions(model, action) > 0);
  }

  private long transitions(Manifest.Model model, String action) {
    return found.models().stream().filter(result -> result.row().name().equals(model.name())).findFirst()
        .map(JobFindings.Model::pin).orElseGet(model::pin).actions().getOrDefault(action, 0L);
  }
}
