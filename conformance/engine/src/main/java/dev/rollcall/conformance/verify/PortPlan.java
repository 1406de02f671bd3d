package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.jobs.Problem;
import dev.rollcall.conformance.verify.jobs.WatchedInputs;
import dev.rollcall.conformance.verify.plan.Port;
import dev.rollcall.conformance.verify.plan.SpecEdits;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The plan for a {@link Port}, an external program. It is checked only by exploration and trace replay. */
final class PortPlan extends Plan {
  private final Port port;

  PortPlan(VerifyOptions options, Systems systems, Scope scope, Port port, WatchedInputs inputs) throws IOException {
    super(options, systems, scope, SpecEdits.in(scope, options.set(), options.specDir()), inputs);
    this.port = port;
  }

  @Override
  boolean isOnClassPath() {
    return false;
  }

  /**
   * Returns only the selected witnesses. For a port, replaying a trace costs as much as exploring a small model,
   * because TLC must load the trace's configuration.
   */
  @Override
  List<Manifest.Witness> committedWitnesses() {
    return scope().selected().witnesses();
  }

  /**
   * Returns none. Like proofs and mutants, these traces test the spec, so they run only with the Java implementation.
   */
  @Override
  List<Manifest.Configured> regressionTraces() {
    return List.of();
  }

  @Override
  boolean supports(Manifest.Configured entry) {
    return port.supports(entry);
  }

  /** The job has no cache key, because the files on which a port depends are unknown. */
  @Override
  ExplorationJob explorationOf(Manifest.Model model) {
    return new ExplorationJob(model.name() + " on the port", List.of(),
        (jobs, digest, progress) -> jobs.exploreInLockstep(model, port, progress));
  }

  @Override
  List<SimulationStage> simulationsAmong(List<SimulationStage> available) {
    return List.of();
  }

  /**
   * Returns none. A port has no mutants, and some actions may fire only in optional models that it does not support.
   */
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

  /** Rethrows the exception as bad input, because the program has crashed or violated its contract. */
  @Override
  Problem unreplayable(String subject, UnreplayableTraceException e) {
    throw e;
  }
}
