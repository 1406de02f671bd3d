package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.verify.jobs.JobFindings;
import dev.rollcall.conformance.verify.jobs.Problems;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs some checks of a {@link Verification} ahead of their stages, so that the likeliest answer comes first. It
 * changes only the order, and never lets the implementation take the blame for a wrong spec. It does not apply to a
 * port. Not thread-safe.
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
