package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.compare.PossibleStates.Move;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.replay.StepResult.Returned;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.Value;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The next states that the spec allows for one step. Immutable.
 *
 * @param wanted the transition that the engine asks a nondeterministic system to take
 * @param allowed all allowed transitions, keyed by their target's variables; empty if {@code wanted} is the only one
 */
public record Successors(Transition wanted, Map<Map<String, Value>, Transition> allowed) {

  public Successors(Transition only) {
    this(only, Map.of());
  }

  /** Returns one transition for each distinct target state. */
  public static Map<Map<String, Value>, Transition> byState(List<Transition> steps) {
    Map<Map<String, Value>, Transition> states = new HashMap<>();
    for (Transition step : steps) {
      states.merge(step.to().values(), step, (first, second) -> first.isNew() ? first : second);
    }
    return states;
  }

  /**
   * Returns the requests that steer a step to the given transition, one per combination of nondeterministic choices.
   * Returns the step unchanged if the system does not accept choices as parameters.
   */
  public static List<ActionInstance> requests(
      ExplorableSystem.Factory factory, ActionInstance step, StateHandle from, Transition to) {
    return !factory.takesChoices() ? List.of(step)
        : from.choices(to.label(), Optional.of(to.to())).stream().map(all -> new ActionInstance(step.action(), all))
            .toList();
  }

  /**
   * Returns a request for each combination of nondeterministic choices in this state, even if a guard forbids it. A
   * choice is the value of an existentially quantified variable inside an action.
   */
  public static Stream<Move> offers(SystemUnderTest system, StateHandle from) {
    return from.offered().stream().flatMap(label -> from.choices(label, Optional.empty()).stream()
        .filter(all -> !all.equals(label.params())).map(all -> new Move(
            new ActionInstance(label.action(), label.params()), new ActionInstance(label.action(), all), Map.of())))
        .filter(move -> system.instances().contains(move.step()));
  }

  /** Adds the request's nondeterministic choices to a transition's action label, so that the step can be replayed. */
  public static ActionLabel label(Transition step, ActionInstance request) {
    Map<String, Value> params = new LinkedHashMap<>(step.label().params());
    params.putAll(request.params());
    return new ActionLabel(step.label().id(), step.label().action(), params, step.label().anonymous());
  }

  /** Checks that the spec allows this return value, given the state that the step reached. */
  public static Optional<Mismatch> compare(Returned returned, List<Transition> steps, StateHandle reached) {
    return StepCheck.compare(returned, steps.stream().filter(step -> step.to().values().equals(reached.values()))
        .map(step -> returned.expected(step.label().params(), reached.values())).toList());
  }

  /** Returns the allowed next state that differs least from the given state. */
  public StateHandle nearest(Map<String, Value> actual) {
    return allowed.values().stream().map(Transition::to)
        .min(Comparator.comparingInt(to -> Difference.betweenStates(to.values(), actual).stream()
            .mapToInt(variable -> variable.parts().size()).sum()))
        .orElseThrow();
  }

  /**
   * The system may reach a valid next state other than the requested one. If so, returns that transition. The result is
   * empty if the spec does not allow the system's state, or a property is violated.
   */
  public Optional<Transition> choice(SystemUnderTest system, Optional<Mismatch> mismatch) {
    boolean isElsewhere = mismatch.isPresent() && mismatch.get().kind() == Kind.STATE_DIFFERS
        && mismatch.get().details().violations().isEmpty();
    // Check the invariants again: the mismatch omits violations between a commit and its reply, which do count if the
    // system made a valid choice.
    return isElsewhere && !allowed.isEmpty() && system.violatedInvariants().isEmpty()
        ? Optional.ofNullable(allowed.get(system.project())) : Optional.empty();
  }
}
