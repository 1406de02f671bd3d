package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.ReplayResult.Conforms;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.trace.StatePaths;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One system under test and its position in a trace. Implements the statements of {@link Replayer}'s loop. */
final class ReplaySession implements AutoCloseable {
  private final Setup setup;
  private final SystemUnderTest system;
  private final StepCheck check;
  private final Choices choices;
  private final ActionCoverage coverage;
  private final RefusalPass pass;
  private final long earlierRefusals;
  private Optional<TraceState> previous = Optional.empty();
  private TraceState state;

  /** The settings of a {@link Replayer}. */
  record Setup(SystemUnderTest.Factory factory, List<ActionInstance> offered, boolean assumesUnobserved) {}

  /** Ends a replay at its first divergence. */
  static final class DivergenceException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Diverged diverged;

    private DivergenceException(Setup setup, Diverged diverged) {
      this.diverged = UnobservedVariables.noted(diverged, setup.factory);
    }

    /** Returns the divergence, or rethrows a failure to close the system, such as a store outage. */
    Diverged result() {
      if (getSuppressed().length > 0) {
        throw TaskFailures.unchecked(getSuppressed()[0]);
      }
      return diverged;
    }
  }

  private ReplaySession(Setup setup, TraceHeader header, TraceState first, SystemUnderTest system,
      ActionCoverage coverage, RefusalPass pass) {
    this.setup = setup;
    this.state = first;
    this.system = system;
    this.check = new StepCheck(system, Map::equals, StatePaths.ignoredIn(header));
    this.choices = new Choices(setup.factory, system, header);
    this.coverage = coverage;
    this.pass = pass;
    this.earlierRefusals = coverage.refusals().total();
  }

  /** Starts a new system, which should then be in the trace's first state. */
  static ReplaySession start(Setup setup, TraceHeader header, TraceState first, ActionCoverage coverage,
      RefusalPass pass) throws DivergenceException {
    if (!setup.assumesUnobserved) {
      UnobservedVariables.requireNone(first, setup.factory);
    }
    StepCheck.checkVariables(UnobservedVariables.omittedFrom(first, setup.factory).keySet(), setup.factory);
    try {
      return new ReplaySession(setup, header, first, setup.factory.start(header, first), coverage, pass);
    } catch (RuntimeException | Error e) {
      throw new DivergenceException(setup, Diverged.at(first, StepCheck.crashed(e).orElseThrow()));
    }
  }

  /** Performs the action that leads to the trace's next state. The system must not refuse it. */
  void takeStep(TraceState next) throws DivergenceException {
    previous = Optional.of(state);
    state = next;
    ForeignTraces.requireAction(state);
    failOn(choices.perform(state, check));
  }

  /** Checks that the system's variables have the values of the current state. */
  void compareState() throws DivergenceException {
    failOn(check.compareVariables(observed(state)));
  }

  /** Evaluates the spec's invariants on the system itself. */
  void assertInvariants() throws DivergenceException {
    failOn(check.checkInvariants());
  }

  /** Checks the value that the latest step returned, if it returned one. */
  void compareReturnValue() throws DivergenceException {
    failOn(check.compareReturned(state));
  }

  /** Checks that the system refuses each disabled step, if the trace lists the enabled steps of the current state. */
  void tryDisabledSteps() throws DivergenceException {
    List<ActionInstance> listed;
    Object before;
    try {
      pass.keepIfNeeded(state, system);
      if (state.enabled().isEmpty()) {
        return;
      }
      listed = system.instances();
      before = system.fingerprint();
    } catch (RuntimeException | Error e) {
      throw new DivergenceException(setup, Diverged.at(state, StepCheck.crashed(e).orElseThrow()));
    }
    List<ActionInstance> disabled =
        Stream.concat(listed.stream(), unlisted().stream()).filter(step -> !isEnabled(step)).toList();
    if (pass.isFirst()) {
      system.expectRefusals(disabled);
    }
    Map<String, Value> vars = observed(state);
    Optional<Diverged> diverged = pass.tryDisabled(disabled, step -> check
        .refuse(step, before, vars, coverage.refusals()).map(mismatch -> Diverged.trying(step, state, mismatch)));
    if (diverged.isPresent()) {
      throw new DivergenceException(setup, diverged.get());
    }
  }

  /** Returns the result after the trace's last state. */
  Conforms finish(TraceStream trace) {
    trace.loop().ifPresent(loop -> Lasso.close(state, loop, observed(loop), check));
    return new Conforms(state.index(), coverage.refusals().total() - earlierRefusals);
  }

  @Override
  public void close() {
    system.close();
  }

  private Map<String, Value> observed(TraceState of) {
    return UnobservedVariables.omittedFrom(of, setup.factory);
  }

  private void failOn(Optional<Mismatch> found) throws DivergenceException {
    if (found.isPresent()) {
      Mismatch mismatch = choices.explain(found.get(), previous, state);
      ForeignTraces.requireComparable(mismatch);
      throw new DivergenceException(setup, Diverged.at(state, mismatch));
    }
  }

  private List<ActionInstance> unlisted() {
    return setup.offered.isEmpty() ? List.of() : ActionInstance.unlisted(system, setup.offered.stream()
        .map(step -> ActionInstance.asked(system, step.action(), step.params())).distinct().toList());
  }

  /** Returns whether the spec enables a step. Parameters that the system chooses itself may have any value. */
  private boolean isEnabled(ActionInstance instance) {
    Set<String> enabled = state.enabled().orElseThrow();
    return enabled.contains(instance.step()) || (!system.chosenParameters(instance.action()).isEmpty()
        && enabled.stream().map(ListedStep::parse).anyMatch(ListedStep.parse(instance.step())::isPartOf));
  }
}
