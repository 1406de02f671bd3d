package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.Difference.VariableDifference;
import dev.rollcall.conformance.replay.ReplayResult.Conforms;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.trace.NondeterministicParams;
import dev.rollcall.conformance.trace.Picks;
import dev.rollcall.conformance.trace.Remedy;
import dev.rollcall.conformance.trace.StatePaths;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Replays a trace on a new system under test. After each step, it compares the system's variables with the spec's, and
 * checks the system's invariants. The system is only told which steps to take; no state is copied into it.
 *
 * <p>A trace contains only steps that the spec allows, so following it cannot reveal a missing guard. The replayer
 * therefore also tries the disabled steps in each state that lists its enabled ones, and the system must refuse them.
 *
 * <p>Keeps one state in memory, unless the trace must be {@linkplain RefusalPass repeated}. Thread-safe if the factory
 * is.
 */
public final class Replayer {
  private final SystemUnderTest.Factory factory;
  private final List<ActionInstance> offered;
  private final boolean assumesUnobserved;

  public Replayer(SystemUnderTest.Factory factory) {
    this(factory, List.of());
  }

  /**
   * Creates a replayer that also tries the {@code offered} steps wherever the spec disables them. The adapter does not
   * have to list these steps.
   */
  public Replayer(SystemUnderTest.Factory factory, List<ActionInstance> offered) {
    this(factory, offered, false);
  }

  private Replayer(SystemUnderTest.Factory factory, List<ActionInstance> offered, boolean assumesUnobserved) {
    this.factory = factory;
    this.offered = List.copyOf(offered);
    this.assumesUnobserved = assumesUnobserved;
  }

  /**
   * Returns a replayer that accepts {@linkplain SystemUnderTest.Factory#unobserved unobserved} variables, and assumes
   * that they have the trace's values. That holds if the steps determine their values, or if the system always chooses
   * the successor state that the replayer asks for.
   */
  public Replayer assumingUnobserved() {
    return new Replayer(factory, offered, true);
  }

  /**
   * Replays a trace to its end or its first divergence.
   *
   * @param coverage receives the counts of matching steps and of refusals
   * @throws UnreplayableTraceException if the trace does not match the adapter, or if the spec leaves a choice to the
   *     system, and the system's result is not the one in the trace
   * @throws dev.rollcall.conformance.trace.TraceFormatException if the trace is malformed
   * @throws IOException if the trace cannot be opened
   */
  public ReplayResult replay(TraceSource source, ActionCoverage coverage) throws IOException {
    try (TraceStream stream = source.open()) {
      return replay(stream, coverage);
    }
  }

  /** Like {@link #replay(TraceSource, ActionCoverage)}, for a stream from which no state has been read. */
  public ReplayResult replay(TraceStream trace, ActionCoverage coverage) {
    Run first = new Run(trace, coverage, new RefusalPass());
    ReplayResult result = replay(first);
    if (result instanceof Diverged || first.kept.isEmpty()) {
      return result;
    }
    Trace kept = new Trace(trace.header(), first.kept);
    return first.pass.<ReplayResult>repeat(
        pass -> replay(new Run(kept.stream(trace.name()), new ActionCoverage(), pass)) instanceof Diverged diverged
            ? Optional.of(pass.noted(diverged)) : Optional.empty())
        .orElse(result);
  }

  private ReplayResult replay(Run run) {
    try {
      ReplayResult result = run.start();
      return result instanceof Diverged diverged && run.hasUnobserved ? withAssumption(diverged) : result;
    } catch (UnreplayableTraceException e) {
      e.locate(run.trace.name(), run.state.index());
      throw e;
    }
  }

  private Diverged withAssumption(Diverged found) {
    Mismatch noted = new Mismatch(found.kind(), found.details()).withNote("Not observed, and assumed to be as in the"
        + " trace: " + String.join(", ", new TreeSet<>(factory.unobserved())) + ". If the implementation may choose"
        + " other values, steer it with @Wanted, or explore the model instead.");
    return new Diverged(found.step(), found.kind(), found.expected(), found.tried(), noted.details());
  }

  private final class Run {
    private final TraceStream trace;
    private final ActionCoverage coverage;
    private final RefusalPass pass;
    /** The states replayed so far. They are kept only if later passes will try the disabled steps one at a time. */
    private final List<TraceState> kept = new ArrayList<>();
    private final boolean hasUnobserved;
    private boolean keeps;
    private TraceState state;

    Run(TraceStream trace, ActionCoverage coverage, RefusalPass pass) {
      this.pass = pass;
      this.trace = trace;
      this.coverage = coverage;
      this.state = trace.next();
      this.hasUnobserved = !Collections.disjoint(factory.unobserved(), state.vars().keySet());
    }

    private Map<String, Value> observed(TraceState of) {
      if (!hasUnobserved) {
        return of.vars();
      }
      Map<String, Value> shown = new LinkedHashMap<>(of.vars());
      shown.keySet().removeAll(factory.unobserved());
      return shown;
    }

    ReplayResult start() {
      if (hasUnobserved && !assumesUnobserved) {
        throw new UnreplayableTraceException("the adapter does not observe " + new TreeSet<>(factory.unobserved())
            + ", and one trace does not tell which other values are possible. Explore the model instead. If the steps"
            + " determine these variables, leave them out of the trace with "
            + Remedy.of("--ignore", "ItfOptions.ignoring"));
      }
      StepCheck.checkVariables(observed(state).keySet(), factory);
      SystemUnderTest system;
      try {
        system = factory.start(trace.header(), state);
      } catch (RuntimeException | Error e) {
        return Diverged.at(state, StepCheck.crashed(e).orElseThrow());
      }
      try (system) {
        return of(system, new StepCheck(system, Map::equals, StatePaths.ignoredIn(trace.header())));
      }
    }

    private ReplayResult of(SystemUnderTest system, StepCheck check) {
      long refusedBefore = coverage.refusals().total();
      Optional<Diverged> diverged =
          check.compare(observed(state)).map(found -> unlessChosen(found, system, Optional.empty())).map(this::diverged)
              .or(() -> tryDisabled(system, check));
      while (diverged.isEmpty() && trace.hasNext()) {
        Optional<TraceState> before = Optional.of(state);
        state = trace.next();
        diverged = takeStep(system, check).map(found -> unlessChosen(found, system, before)).map(this::diverged);
        if (diverged.isEmpty()) {
          coverage.count(state.action());
          diverged = tryDisabled(system, check);
        }
      }
      if (diverged.isPresent()) {
        return diverged.get();
      }
      trace.loop().ifPresent(loop -> close(loop, check));
      return new Conforms(state.index(), coverage.refusals().total() - refusedBefore);
    }

    /**
     * Takes the current step. If the system refuses its choices, it may still reach the trace's state without them, as
     * it would in a trace that records none.
     */
    private Optional<Mismatch> takeStep(SystemUnderTest system, StepCheck check) {
      Optional<Mismatch> found = takeStep(params(system), check);
      boolean refusesChoices = found.filter(mismatch -> mismatch.kind() == Kind.REFUSED).isPresent()
          && !Requests.choices(factory, state).isEmpty();
      return refusesChoices && takeStep(Requests.withoutChoices(system, state), check).isEmpty() ? Optional.empty()
          : found;
    }

    private Optional<Mismatch> takeStep(Map<String, Value> params, StepCheck check) {
      return check.take(state.action(), params, state.vars(), observed(state)).or(() -> compareReturned(check));
    }

    /**
     * Returns the mismatch, with a note on the choices that were sent.
     *
     * @param before the previous state; empty in the first state
     * @throws OtherResultException if a choice that the spec leaves to the system explains the mismatch
     */
    private Mismatch unlessChosen(Mismatch mismatch, SystemUnderTest system, Optional<TraceState> before) {
      if ((mismatch.kind() == Kind.STATE_DIFFERS || mismatch.kind() == Kind.RETURN_DIFFERS)
          && mismatch.details().violations().isEmpty()) {
        OtherResultException.throwIfAlternative(trace.header(), state, observed(state), mismatch);
        if (before.filter(from -> mayChooseParameter(system, from)).isPresent()) {
          throw OtherResultException.of(state, mismatch, "The implementation chooses "
              + String.join(", ", new TreeSet<>(system.chosenParameters(state.action())))
              + " itself, and the trace does not tell where other values lead");
        }
      }
      Map<String, Value> choices = before.isEmpty() ? Map.of() : Requests.choices(factory, state);
      return choices.isEmpty() ? mismatch : mismatch.withNote("With its choices, the step is "
          + TraceState.step(state.action(), NondeterministicParams.withChoices(state.params(), choices)) + ".");
    }

    /** Returns whether the spec may allow the system to choose other parameters than the current step has. */
    private boolean mayChooseParameter(SystemUnderTest system, TraceState from) {
      ActionInstance asked = ActionInstance.asked(system, state.action(), state.params());
      return NondeterministicParams.isCovering(trace.header()) && !asked.params().equals(state.params())
          && from.enabled().map(steps -> steps.stream().filter(step -> !step.equals(state.step()))
              .map(ListedStep::parse).anyMatch(ListedStep.parse(asked.step())::isPartOf)).orElse(true);
    }

    private Optional<Mismatch> compareReturned(StepCheck check) {
      return check.returned()
          .flatMap(value -> StepCheck.compare(value, List.of(value.expected(state.params(), state.vars()))));
    }

    private Map<String, Value> params(SystemUnderTest system) {
      if (!state.hasAction() && state.params() instanceof Picks) {
        // Picks show that the tool did record the step, so the advice below would not help.
        throw new UnreplayableTraceException("the action that leads here has an empty name. With --mbt, Quint writes"
            + " that for a branch of any { ... } that calls no named action. Name the branch: move it into an action"
            + " of its own, and generate the trace again. If a variable holds the name, set it in every branch");
      } else if (!state.hasAction()) {
        throw new UnreplayableTraceException(
            "the trace does not name the action that leads here. Quint names it if it runs with --mbt. For Apalache,"
                + " keep it in a variable of the spec, and give that to "
                + Remedy.of("--action-from", "ItfOptions.actionFrom") + ". Or record it as"
                + " the string \"action\", and its parameters as the object \"params\", in the state's \"#meta\"");
      }
      return Requests.params(factory, system, state);
    }

    /**
     * If the trace is a lasso, takes the step from its last state back to the first state of the loop. No step is
     * needed if those states are equal.
     */
    private void close(TraceState loop, StepCheck check) {
      boolean isNamed = loop.index() > 0 && loop.hasAction();
      if (!loop.vars().equals(state.vars())
          && !(isNamed && check.take(loop.action(), loop.params(), loop.vars(), observed(loop)).isEmpty())) {
        throw new UnreplayableTraceException(
            "the trace loops back to state " + loop.index()
                + ", but does not name the action that leads there from here"
                + (isNamed ? ", and " + loop.step() + " does not lead there" : "")
                + ". Write that state once more at the end, with its action, or remove \"loop\"");
      }
    }

    private Diverged diverged(Mismatch mismatch) {
      for (VariableDifference difference : mismatch.details().differences()) {
        if (isUnserializable(difference.expected())) {
          throw new UnreplayableTraceException("variable " + difference.variable()
              + " cannot be compared, because the trace has only part of its value: " + difference.expected()
              + ". Bound the spec's types so that the tool can write the whole value, or leave the variable out with "
              + Remedy.of("--ignore", "ItfOptions.ignoring"));
        }
      }
      return Diverged.at(state, mismatch);
    }

    private static boolean isUnserializable(Value value) {
      return value instanceof Value.Unserializable || value.parts().stream().anyMatch(Run::isUnserializable)
          || value instanceof Value.Fun function
              && function.entries().keySet().stream().anyMatch(Run::isUnserializable);
    }

    /** Checks that the system refuses each disabled step, if the trace lists the enabled steps of this state. */
    private Optional<Diverged> tryDisabled(SystemUnderTest system, StepCheck check) {
      List<ActionInstance> instances;
      Object before;
      try {
        keeps |= state.index() == 0 && state.enabled().isPresent() && pass.isFirst() && !system.showsHiddenState();
        if (keeps) {
          kept.add(state);
        }
        if (state.enabled().isEmpty()) {
          return Optional.empty();
        }
        instances = system.instances();
        before = system.fingerprint();
      } catch (RuntimeException | Error e) {
        return StepCheck.crashed(e).map(crash -> Diverged.at(state, crash));
      }
      List<ActionInstance> disabled = Stream.concat(instances.stream(), unlisted(system).stream())
          .filter(step -> !isEnabled(step, system)).toList();
      if (pass.isFirst()) {
        system.expectRefusals(disabled);
      }
      return pass.tryDisabled(disabled, step -> check.refuse(step, before, observed(state), coverage.refusals())
          .map(mismatch -> Diverged.trying(step, state, mismatch)));
    }

    private List<ActionInstance> unlisted(SystemUnderTest system) {
      return offered.isEmpty() ? offered : ActionInstance.unlisted(system,
          offered.stream().map(step -> ActionInstance.asked(system, step.action(), step.params())).distinct().toList());
    }

    /** Returns whether the spec enables a step. Parameters that the system chooses itself may have any value. */
    private boolean isEnabled(ActionInstance instance, SystemUnderTest system) {
      SortedSet<String> enabled = state.enabled().orElseThrow();
      return enabled.contains(instance.step()) || !system.chosenParameters(instance.action()).isEmpty()
          && enabled.stream().map(ListedStep::parse).anyMatch(ListedStep.parse(instance.step())::isPartOf);
    }
  }
}
