package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.jobs.Problem;
import dev.rollcall.conformance.verify.plan.Port;
import dev.rollcall.conformance.verify.plan.SpecEdits;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The plan for a {@link Port}, which is explored and replays traces. */
final class PortPlan extends Plan {
  private final Port port;

  PortPlan(VerifyOptions options, Systems systems, Scope scope, Port port) throws IOException {
    super(options, systems, scope, SpecEdits.in(scope, options.set(), options.specDir()));
    this.port = port;
  }

  /** A port's replay is no cheaper than a small model, because TLC must load the configuration of each trace. */
  @Override
  List<Manifest.Witness> committedWitnesses() {
    return scope().selected().witnesses();
  }

  /** Like proofs and mutants, these traces test the spec, and belong to the run of the system's own code. */
  @Override
  List<Manifest.Configured> regressionTraces() {
    return List.of();
  }

  /** The job has no cache key, because the files on which a port depends are unknown. */
  @Override
  ExplorationJob explorationOf(Manifest.Model model) {
    return new ExplorationJob(model.name() + " on the port", List.of(),
        (jobs, digest, progress) -> jobs.exploreInLockstep(model, progress));
  }

  @Override
  boolean reportsStoreFailures() {
    return false;
  }

  @Override
  List<SimulationStage> simulationsAmong(List<SimulationStage> available) {
    return List.of();
  }

  /** A port has no mutants, and the optional models that it lacks may be the only ones with an action. */
  @Override
  List<String> fullyCheckedSystems() {
    return List.of();
  }

  @Override
  List<Verdict.NotRun> notPlanned() {
    return port.notRun(models(), options().specDir());
  }

  @Override
  Verdict.ScopeRow scopeRow(List<String> names) {
    return new Verdict.ScopeRow(names, scope().leftOut(), port.name());
  }

  @Override
  String command(String subcommand) {
    return port.command(subcommand);
  }

  @Override
  Optional<String> whereToEdit(String system, String action, Verification.Advice advice) {
    return Optional.empty();
  }

  /** The program has crashed or broken its contract. */
  @Override
  Problem unreplayable(String subject, UnreplayableTraceException e) {
    throw e;
  }
}
