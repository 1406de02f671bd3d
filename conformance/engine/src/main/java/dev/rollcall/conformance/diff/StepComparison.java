package dev.rollcall.conformance.diff;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * Explores two versions of a model in lockstep, breadth first, along the transitions that both allow. The first
 * difference found for an action therefore has a shortest trace, and is never a consequence of another difference.
 */
final class StepComparison {
  /**
   * A step that only one version allows.
   *
   * @param isNew true if only the later version allows the step, false if only the earlier one does
   * @param trace the states from an initial state to the step's target
   */
  record OneSided(boolean isNew, List<TraceState> trace) {
    String action() {
      return trace.getLast().action();
    }
  }

  /** A state that both versions of the spec reach, with its predecessor and the action that led to it. */
  private record StatePair(StateHandle before, StateHandle after, StatePair from, ActionLabel by) {}

  /** Identifies an outgoing transition by value, so that it can be matched across versions. */
  private record StepKey(String action, Collection<Value> params, Map<String, Value> to) {
    static StepKey of(Transition transition) {
      return new StepKey(transition.label().action(), List.copyOf(transition.label().params().values()),
          transition.to().values());
    }
  }

  private final long maxStates;
  /**
   * Whether to identify states by the new spec version's fingerprints. True if only the old version uses symmetry
   * reduction or a VIEW.
   */
  private final boolean identifiedByAfter;
  private final Set<Long> seen = new HashSet<>();
  private final Queue<StatePair> next = new ArrayDeque<>();
  private final Map<String, OneSided> found = new LinkedHashMap<>();

  private StepComparison(Evaluator before, Evaluator after, long maxStates) {
    this.identifiedByAfter = before.spec().lacksStates() && !after.spec().lacksStates();
    this.maxStates = maxStates;
  }

  /**
   * Returns, for each action and version, a shortest trace to a step that only that version allows, if any.
   *
   * @param maxStates the number of states after which the search stops
   * @throws Evaluator.SpecErrorException if either version cannot be evaluated
   */
  static Collection<OneSided> of(TlcRun before, TlcRun after, long maxStates) {
    return Tlc.evaluate(before, old -> {
      List<StateHandle> starts = old.initialStates();
      return Tlc.evaluate(after, now -> new StepComparison(old, now, maxStates).search(starts, now.initialStates()));
    });
  }

  private Collection<OneSided> search(List<StateHandle> before, List<StateHandle> after) {
    Map<Map<String, Value>, StateHandle> starts = new LinkedHashMap<>();
    after.forEach(state -> starts.put(state.values(), state));
    for (StateHandle state : before) {
      StateHandle same = starts.remove(state.values());
      if (same == null) {
        add(null, state, null, false);
      } else {
        reach(new StatePair(state, same, null, null));
      }
    }
    starts.values().forEach(state -> add(null, state, null, true));
    while (!next.isEmpty() && seen.size() < maxStates) {
      compare(next.remove());
    }
    return found.values();
  }

  private void compare(StatePair state) {
    Map<StepKey, Transition> after = new LinkedHashMap<>();
    state.after.steps().forEach(step -> after.put(StepKey.of(step), step));
    Set<StepKey> taken = new HashSet<>();
    for (Transition step : state.before.steps()) {
      StepKey name = StepKey.of(step);
      Transition same = after.get(name);
      if (same == null) {
        add(state, step.to(), step.label(), false);
      } else if (taken.add(name) && !step.isExcluded() && !same.isExcluded()) {
        reach(new StatePair(step.to(), same.to(), state, same.label()));
      }
    }
    after.keySet().removeAll(taken);
    after.values().forEach(step -> add(state, step.to(), step.label(), true));
  }

  private void reach(StatePair state) {
    if (seen.add((identifiedByAfter ? state.after : state.before).fingerprint())) {
      next.add(state);
    }
  }

  private void add(StatePair from, StateHandle to, ActionLabel by, boolean isNew) {
    found.computeIfAbsent((by == null ? TraceState.INIT : by.action()) + isNew,
        _ -> new OneSided(isNew, trace(from, to, by)));
  }

  private static List<TraceState> trace(StatePair from, StateHandle to, ActionLabel by) {
    List<TraceState> trace = from == null ? new ArrayList<>() : trace(from.from, from.after, from.by);
    trace.add(by == null ? new TraceState(0, TraceState.INIT, Map.of(), to.values())
        : new TraceState(trace.size(), by.action(), by.params(), to.values()));
    return trace;
  }
}
