package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.FailedAssert;
import dev.rollcall.conformance.tlc.NoStates;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Outcome.Counterexample;
import dev.rollcall.conformance.tlc.Outcome.Kind;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.WalkOptions;
import dev.rollcall.conformance.tlc.WalkResult;
import dev.rollcall.conformance.tlc.engine.ActionTable.Successor;
import dev.rollcall.conformance.tlc.engine.PropertyChecker.CheckFailure;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.OpDeclNode;
import tlc2.output.EC;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;

/** Performs random walks with TLC's evaluator. TLC's own simulator is not used: it depends on thread timing. */
final class Walker {
  private static final class Stop extends RuntimeException {
    final transient Outcome outcome;

    Stop(Outcome outcome) {
      super(null, null, false, false);
      this.outcome = outcome;
    }
  }

  private final TlcRun run;
  private final WalkOptions options;
  private final Recorder recorder;
  private final RunClock clock;
  private LoadedSpec spec;
  private FastTool tool;
  private ActionTable actions;

  Walker(TlcRun run, WalkOptions options) {
    this.run = run;
    this.options = options;
    this.recorder = Recorder.install(run.messages());
    this.clock = new RunClock(run);
  }

  WalkResult walk(Path scratch) {
    List<List<TraceState>> traces = new ArrayList<>();
    try {
      spec = LoadedSpec.load(run, scratch, Optional.empty());
      tool = spec.tool();
      actions = new ActionTable(tool);
    } catch (Throwable e) {
      return new WalkResult(SpecInfo.NONE, SpecErrors.whileLoading(run, e, recorder.rawOutput()), traces);
    }
    Outcome outcome = new Outcome.Passed();
    try {
      SpecEvaluator.falseAssumption(tool).ifPresent(assumption -> {
        throw violated(Kind.ASSUMPTION, assumption.getLocation().toString(), List.of());
      });
      SplittableRandom random = new SplittableRandom(options.seed());
      StateVec initial = tool.getInitStates();
      Function<TLCState, Nondeterminism> starts =
          actions.nondeterminism(IntStream.range(0, initial.size()).mapToObj(initial::elementAt));
      for (int i = 0; i < options.count() && initial.size() > 0; i++) {
        // Give each trace its own random generator, so that the lengths of earlier traces do not affect it.
        traces.add(trace(initial, starts, random.split()));
      }
      // A walk may start outside the constraints, but each of its steps ends within them.
      if (traces.stream().allMatch(trace -> trace.size() == 1)
          && IntStream.range(0, initial.size()).noneMatch(i -> tool.isInModel(initial.elementAt(i)))) {
        outcome = NoStates.error(run, actions.describe(spec, run), SpecErrors.translationAdvice(recorder.rawOutput()));
      }
    } catch (Stop stop) {
      outcome = stop.outcome;
    } catch (Throwable e) {
      outcome = failure(e, List.of());
    }
    return new WalkResult(actions.describe(spec, run), outcome, List.copyOf(traces));
  }

  private List<TraceState> trace(StateVec initial, Function<TLCState, Nondeterminism> starts,
      SplittableRandom random) {
    TLCState state = initial.elementAt(random.nextInt(initial.size()));
    List<TraceState> steps = new ArrayList<>();
    PropertyChecker properties = new PropertyChecker(tool);
    try {
      add(steps, TraceState.INIT, Map.of(), starts.apply(state), state);
      properties.checkState(state, state);
      for (int i = 0; i < options.length(); i++) {
        checkLimits();
        List<Successor> successors = actions.successors(state);
        List<Successor> moves = moves(state, successors);
        if (moves.isEmpty()) {
          if (spec.checksDeadlock(run) && actions.enabled(state).isEmpty()) {
            throw violated(Kind.DEADLOCK, "Deadlock", steps);
          }
          break;
        }
        Successor move = choose(moves, random);
        ActionLabel label = move.action().label();
        add(steps, label.action(), label.params(), actions.nondeterminism(state, label, move.state(), successors),
            move.state());
        properties.checkState(state, move.state());
        properties.checkStep(state, move.state());
        state = move.state();
      }
    } catch (CheckFailure e) {
      throw violated(
          e.code == EC.TLC_INVARIANT_VIOLATED_BEHAVIOR ? Kind.INVARIANT : Kind.ACTION_PROPERTY, e.getMessage(), steps);
    } catch (Stop stop) {
      throw stop;
    } catch (RuntimeException e) {
      throw new Stop(failure(e, steps));
    }
    return List.copyOf(steps);
  }

  /** Adds the state before it evaluates its steps, so that the trace of a failure in one of them ends in it. */
  private void add(List<TraceState> steps, String action, Map<String, Value> params, Nondeterminism open,
      TLCState state) {
    TraceState added = open.recordedIn(new TraceState(steps.size(), action, params, ValueConverter.state(state)));
    steps.add(added);
    steps.set(added.index(), added.withEnabled(actions.enabled(state)));
  }

  private static Outcome failure(Throwable error, List<TraceState> steps) {
    String message = SpecErrors.message(error);
    return FailedAssert.outcomeOf(SpecErrors.whileEvaluating(message, message, steps));
  }

  private List<Successor> moves(TLCState state, List<Successor> successors) {
    List<Successor> moves = new ArrayList<>();
    for (Successor next : successors) {
      if (!tool.isGoodState(next.state())) {
        throw new IllegalStateException(
            "action " + next.action().label().action() + " gives no next value to "
                + Stream.of(next.state().getVars()).map(OpDeclNode::getName)
                    .filter(name -> next.state().lookup(name) == null).map(String::valueOf).sorted().toList()
                + "; assign each variable, or list it under UNCHANGED");
      }
      if (tool.isInModel(next.state()) && tool.isInActions(state, next.state())) {
        TlcVersion.setPredecessor(next.state(), state);
        moves.add(next);
      }
    }
    return moves;
  }

  private static Successor choose(List<Successor> moves, SplittableRandom random) {
    List<List<Successor>> byName = List.copyOf(moves.stream().collect(
        Collectors.groupingBy(move -> move.action().label().action(), LinkedHashMap::new, Collectors.toList()))
        .values());
    List<Successor> group = byName.get(random.nextInt(byName.size()));
    return group.get(random.nextInt(group.size()));
  }

  private void checkLimits() {
    Optional<Outcome> stopReason =
        Thread.currentThread().isInterrupted() ? Optional.of(new Outcome.Cancelled()) : clock.stopReason();
    if (stopReason.isPresent()) {
      throw new Stop(stopReason.get());
    }
  }

  private static Stop violated(Kind kind, String name, List<TraceState> steps) {
    return new Stop(new Outcome.Violated(kind, name, Counterexample.of(steps)));
  }
}
