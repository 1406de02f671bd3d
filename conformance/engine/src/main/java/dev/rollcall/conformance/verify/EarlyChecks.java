package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.verify.jobs.JobFindings;
import dev.rollcall.conformance.verify.jobs.Problems;
import dev.rollcall.conformance.verify.plan.RunFiles;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs some checks of a {@link Verification} ahead of their stages, so that the likeliest answer comes first. It
 * changes only the order. After an edit of the spec, the only divergence that it looks for is a step that the spec
 * forbids. It does not apply to a port. Not thread-safe.
 */
final class EarlyChecks {
  private final Plan plan;
  private final Problems problems;
  private final JobScheduler jobs;
  private final TraceReplays replays;

  EarlyChecks(Plan plan, Problems problems, JobScheduler jobs, TraceReplays replays) {
    this.plan = plan;
    this.problems = problems;
    this.jobs = jobs;
    this.replays = replays;
  }

  /**
   * Checks the manifest's first quick model with TLC, replays the quick walks of its system, and reports the result.
   * Does nothing unless the spec is as it was accepted, because the other models could then still refute it.
   */
  void checkFirstModel(Consumer<StageResult> listener) throws IOException, InterruptedException {
    Optional<Manifest.Model> first = explored().filter(model -> model.set() == ModelSet.QUICK)
        .filter(model -> plan.proofsCovering(model).isEmpty()).findFirst();
    if (first.isEmpty() || !plan.isOnClassPath() || !problems.everythingHolds() || !isSpecAccepted()) {
      return;
    }
    String system = first.get().system();
    List<Manifest.Walk> walks = replays.walksOf(system, ModelSet.QUICK);
    jobs.runAhead(JobStage.MODEL_CHECK, Stream.<Manifest.Configured>concat(first.stream(), walks.stream()).toList(),
        Set.of(JobFindings.Model.class, JobFindings.Walk.class), () -> true);
    if (problems.everythingHolds()) {
      replays.replayWalks(system, ModelSet.QUICK);
    }
    if (problems.everythingHolds()) {
      listener.accept(StageResult.ofFirstModel(jobs.result(JobFindings.Model.class, first.get()).orElseThrow().row(),
          replays.onDefaultStore(system).rows()));
    }
  }

  /**
   * Looks for the smallest explored model whose graph an edit of an action has changed, and returns it. First, TLC
   * follows the counterexamples of the edited definitions, and the witnesses that take an edited action. If the edit
   * changes none of those witnesses, TLC checks the models whose pins take such an action, smallest first.
   */
  Optional<Manifest.Model> findModelThatSeesEdit() throws IOException, InterruptedException {
    List<Manifest.Model> models = plan.models().stream().filter(this::takesEditedAction).filter(plan::isCheckedEarly)
        .sorted(plan.order().forModelCheck()).toList();
    if (!isFailFast() || models.isEmpty()) {
      return Optional.empty();
    }
    jobs.checkEditedMutants();
    if (!problems.everythingHolds() || changesWitness()) {
      return Optional.empty();
    }
    Supplier<Optional<Manifest.Model>> first = () -> models.stream().filter(this::seesEdit).findFirst();
    jobs.runAhead(JobStage.CHECK_EDITS, models, Set.of(JobFindings.Model.class), () -> first.get().isEmpty());
    return first.get().filter(any -> problems.everythingHolds());
  }

  private boolean takesEditedAction(Manifest.Model model) {
    return model.actions().entrySet().stream().anyMatch(taken -> taken.getValue() > 0 && isEdited(taken.getKey()));
  }

  private boolean isEdited(String action) {
    return plan.edits().changes().stream().anyMatch(change -> change.name().equals(action));
  }

  /** Has TLC follow the witnesses that take an edited action, and returns whether one now has other states. */
  private boolean changesWitness() throws IOException, InterruptedException {
    RunFiles files = plan.options().files();
    Map<Manifest.Witness, Trace> taking = new LinkedHashMap<>();
    plan.committedWitnesses().forEach(witness -> files.witnesses().read(witness)
        .filter(trace -> trace.states().stream().map(TraceState::action).anyMatch(this::isEdited))
        .ifPresent(trace -> taking.put(witness, trace)));
    // One job follows all traces of a module and configuration.
    List<Manifest.Configured> followedTogether = plan.regressionTraces().stream().filter(entry -> taking.keySet()
        .stream().anyMatch(witness -> witness.module().equals(entry.module()) && witness.cfg().equals(entry.cfg())))
        .toList();
    jobs.runAhead(JobStage.FOLLOW_TRACES, followedTogether, Set.of(JobFindings.Regression.class), () -> true);
    List<String> renewed = jobs.findings().regressions().stream().flatMap(each -> each.renewed().stream()).toList();
    for (Map.Entry<Manifest.Witness, Trace> committed : taking.entrySet()) {
      String name = committed.getKey().name();
      if (renewed.contains(name)
          && !values(ItfReader.readAll(files.followedWitness(name))).equals(values(committed.getValue()))) {
        return true;
      }
    }
    return false;
  }

  private static List<Map<String, Value>> values(Trace trace) {
    return trace.states().stream().<Map<String, Value>>map(TraceState::vars).toList();
  }

  private boolean seesEdit(Manifest.Model model) {
    return model.conformance() && jobs.result(JobFindings.Model.class, model)
        .filter(checked -> checked.row().explored() && !checked.pin().hasGraphOf(model)).isPresent();
  }

  /**
   * Returns whether this is a fail-fast run after an edit of the code alone: the spec is unedited, all its checks have
   * passed, and an exploration has not.
   */
  boolean followsCodeEdit() {
    return isFailFast() && problems.everythingHolds() && !plan.edits().exist() && jobs.firstUnchecked().isEmpty()
        && explored().anyMatch(model -> jobs.result(JobFindings.Explored.class, model).isEmpty());
  }

  /**
   * Runs the checks that find a removed guard. In the given systems, a trace tests each guard. The other systems need
   * their explorations. Also explores the model that failed last.
   */
  void checkGuards(List<String> witnessed) throws IOException, InterruptedException {
    replays.replayWitnesses(jobs.findings().witnesses());
    for (String system : witnessed) {
      replays.replayGuardTraces(system);
    }
    jobs.runAhead(JobStage.EXPLORE,
        explored().filter(model -> !witnessed.contains(model.system()) || plan.order().hasFailedLast(model)).toList(),
        Set.of(JobFindings.Explored.class), () -> true);
  }

  /** Other runs report every failure, so they gain nothing from finding one sooner. */
  private boolean isFailFast() {
    return plan.options().failFast() && plan.isOnClassPath();
  }

  private boolean isSpecAccepted() {
    return !plan.edits().exist() && explored().allMatch(model -> model.digestOf(plan.options().specDir()).isPresent());
  }

  private Stream<Manifest.Model> explored() {
    return plan.models().stream().filter(Manifest.Model::conformance);
  }
}
