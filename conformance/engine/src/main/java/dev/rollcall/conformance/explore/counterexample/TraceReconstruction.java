package dev.rollcall.conformance.explore.counterexample;

import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.compare.Divergences;
import dev.rollcall.conformance.explore.search.Frontier;
import dev.rollcall.conformance.explore.search.StepFinding;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Rebuilds the trace that leads to a failed check, after the search has ended.
 *
 * @param labels looks up an action label by its number
 * @param initials the initial states, keyed by fingerprint
 */
public record TraceReconstruction(
    TraceHeader header, Frontier frontier, IntFunction<ActionLabel> labels, Map<Long, StateHandle> initials) {

  public Divergence to(StepFinding finding) {
    List<TraceState> states = new ArrayList<>();
    if (finding.step().isEmpty()) {
      addInitial(states, finding.in());
    } else {
      addPath(states, finding.in());
      finding.to().ifPresent(to -> addStep(states, finding.in(), finding.step().get(), to));
    }
    TraceState last = states.getLast();
    Diverged diverged = finding.step().isPresent() && finding.to().isEmpty()
        ? Diverged.trying(finding.step().get(), last, finding.mismatch())
        : Diverged.at(last, finding.mismatch());
    return new Divergence(finding.check(), Divergences.trace(header, states), diverged);
  }

  private void addPath(List<TraceState> states, StateHandle target) {
    Frontier.StatePath path = frontier.pathTo(target.fingerprint());
    StateHandle at = initials.get(path.initial());
    addInitial(states, at);
    for (Frontier.Step step : path.steps()) {
      ActionLabel label = labels.apply(step.label());
      StateHandle next = at.steps().stream().filter(s -> s.label().id() == label.id()).map(Transition::to)
          .filter(to -> to.fingerprint() == step.state()).findFirst()
          .orElseThrow(() -> new IllegalStateException("the path to a state cannot be reconstructed"));
      addStep(states, at, new ActionInstance(label.action(), label.params()), next);
      at = next;
    }
  }

  private static void addInitial(List<TraceState> states, StateHandle first) {
    states.add(new TraceState(0, TraceState.INIT, Map.of(), first.values()).withEnabled(first.enabled()));
  }

  /** Records the step's other results too, so that a corrected program that takes one of them does not diverge. */
  private static void addStep(List<TraceState> states, StateHandle from, ActionInstance step, StateHandle to) {
    List<Map<String, Value>> results = from.steps().stream()
        .filter(other -> other.label().action().equals(step.action()) && other.label().params().equals(step.params()))
        .<Map<String, Value>>map(other -> other.to().values()).toList();
    TraceState reached = new TraceState(states.size(), step.action(), step.params(), to.values());
    states.add(new Nondeterminism(Map.of(), Nondeterminism.alternativesAmong(results).apply(to.values()))
        .recordedIn(reached.withEnabled(to.enabled())));
  }
}
