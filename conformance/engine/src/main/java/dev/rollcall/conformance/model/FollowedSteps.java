package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.StepResults;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.TraceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A behaviour that takes given steps, up to the first one that the spec forbids.
 *
 * @param states the states before the forbidden step, each with its enabled steps
 * @param forbidden the forbidden step
 * @param guards its false guards in the last state
 */
public record FollowedSteps(List<TraceState> states, String forbidden, List<FalseConjunct> guards) {
  /**
   * Takes the steps from the initial state. Returns empty if the spec allows them all. Also returns empty if there are
   * several initial states, or a step has several results, because the steps then do not determine a behaviour.
   */
  public static Optional<FollowedSteps> untilForbidden(Evaluator spec, List<String> steps) {
    List<TraceState> states = new ArrayList<>();
    List<StateHandle> reached = spec.initialStates();
    Optional<ActionLabel> taken = Optional.empty();
    Nondeterminism open = Nondeterminism.NONE;
    for (String step : steps) {
      if (reached.stream().map(StateHandle::values).distinct().count() != 1) {
        return Optional.empty();
      }
      StateHandle state = reached.get(0);
      states.add(open.recordedIn(new TraceState(states.size(), taken.map(ActionLabel::action).orElse(TraceState.INIT),
          taken.map(ActionLabel::params).orElse(Map.of()), state.values())).withEnabled(enabledSteps(spec, state)));
      taken = spec.actions(state).stream().filter(label -> label.step().equals(step)).findFirst();
      reached = taken.map(label -> spec.successors(state, label)).orElse(List.of());
      if (reached.isEmpty()) {
        return Optional.of(
            new FollowedSteps(states, step, taken.map(label -> spec.falseConjuncts(state, label)).orElse(List.of())));
      }
      open = new StepResults(reached).ofStep(state, taken.orElseThrow(), reached.get(0));
    }
    return Optional.empty();
  }

  private static List<String> enabledSteps(Evaluator spec, StateHandle state) {
    return spec.actions(state).stream().filter(label -> !spec.successors(state, label).isEmpty())
        .map(ActionLabel::step).toList();
  }
}
