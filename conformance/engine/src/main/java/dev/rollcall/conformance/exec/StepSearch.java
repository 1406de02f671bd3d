package dev.rollcall.conformance.exec;

import dev.rollcall.conformance.explore.UnnamedSteps;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceStream;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Collects the steps that occur in the states of a model. The initial state does not show them all if a parameter's
 * domain depends on the state, as in {@code \E m \in messages : Receive(m)}. The search also finds
 * the {@link UnnamedSteps} that change a variable, and throws their refusal.
 */
final class StepSearch implements TransitionListener {
  /** The number of states that a replay searches besides those of its traces. The model may be unbounded. */
  static final int MAX_STATES_OF_REPLAY = 1000;
  /** Ends that search earlier if the states have many successors. */
  private static final int MAX_TRANSITIONS_OF_REPLAY = 20_000;

  private final boolean isLimited;
  private final AtomicLong states = new AtomicLong();
  private final AtomicLong transitions = new AtomicLong();
  private final Set<ActionLabel> offered = ConcurrentHashMap.newKeySet();
  private final Set<ActionLabel> enabled = ConcurrentHashMap.newKeySet();
  private volatile SpecInfo info = SpecInfo.NONE;
  private volatile Optional<UnreplayableTraceException> refusal = Optional.empty();
  private volatile boolean isCutShort;

  private StepSearch(boolean isLimited) {
    this.isLimited = isLimited;
  }

  /** Searches all reachable states. */
  static StepSearch ofModel(TlcRun run) {
    return search(run, false);
  }

  /** Searches the first states of the model, breadth first. If it has more, adds the states of the traces. */
  static StepSearch ofTraces(TlcRun run, List<TraceSource> traces) {
    StepSearch search = search(run.withWorkers(1).withoutProperties(), true);
    if (!search.isCutShort()) {
      return search;
    }
    return Tlc.evaluate(run, spec -> {
      List<StateHandle> initial = spec.initialStates();
      traces.forEach(trace -> search.follow(spec, initial, trace));
      return search;
    });
  }

  private static StepSearch search(TlcRun run, boolean isLimited) {
    StepSearch search = new StepSearch(isLimited);
    // Ignore TLC's verdict: an exploration reports any error itself, and a replay does not check the model.
    Tlc.check(run.forImplementation().withDeadlockCheck(false).withTransitions(search), result -> result);
    search.refusal.ifPresent(unnamed -> {
      throw unnamed;
    });
    return search;
  }

  @Override
  public void onLoaded(SpecInfo loaded) {
    info = loaded;
  }

  @Override
  public void onInitial(StateHandle state) {}

  @Override
  public void onExpanded(StateHandle state, List<Transition> steps) {
    if (isLimited && (states.get() >= MAX_STATES_OF_REPLAY || transitions.get() >= MAX_TRANSITIONS_OF_REPLAY)) {
      isCutShort = true;
      // A cancellation is only polled, so it would end each search at another state.
      throw new IllegalStateException("the search for steps has reached its limit");
    }
    UnnamedSteps.refusal(info, state, steps).ifPresent(unnamed -> {
      refusal = Optional.of(unnamed);
      throw unnamed; // TLC reports this as an error in the spec, so it is thrown again after the search.
    });
    states.incrementAndGet();
    transitions.addAndGet(steps.size());
    offered.addAll(state.offered());
    steps.forEach(step -> enabled.add(step.label()));
  }

  /** Visits the states of a trace for as long as it is a behaviour of the model. */
  private void follow(Evaluator spec, List<StateHandle> initial, TraceSource source) {
    try (TraceStream trace = source.open()) {
      List<StateHandle> candidates = initial;
      while (trace.hasNext() && !candidates.isEmpty()) {
        Set<Map.Entry<String, Value>> wanted = trace.next().vars().entrySet();
        candidates = candidates.stream().filter(state -> state.values().entrySet().containsAll(wanted)).findFirst()
            .map(state -> visit(spec, state)).orElse(List.of());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Collects the steps of a state, and returns its successors. */
  private List<StateHandle> visit(Evaluator spec, StateHandle state) {
    List<Transition> steps = new ArrayList<>();
    try {
      for (ActionLabel step : spec.actions(state)) {
        spec.successors(state, step).forEach(to -> steps.add(new Transition(to, step, false, false)));
      }
    } catch (SpecErrorException e) {
      // A trace may end in a state whose steps are undefined, such as one that violates the type invariant.
      return List.of();
    }
    UnnamedSteps.refusal(info, state, steps).ifPresent(unnamed -> {
      throw unnamed;
    });
    steps.forEach(step -> enabled.add(step.label()));
    offered.addAll(state.offered());
    return steps.stream().map(Transition::to).toList();
  }

  boolean isCutShort() {
    return isCutShort;
  }

  /** Returns the number of states that were searched, without those of the traces. */
  long states() {
    return states.get();
  }

  /** Returns all steps that were found, enabled or not, in a fixed order. */
  Stream<ActionLabel> all() {
    return Stream.concat(offered.stream(), enabled.stream()).sorted(Comparator.comparing(ActionLabel::step));
  }

  Stream<ActionLabel> enabled() {
    return enabled.stream();
  }
}
