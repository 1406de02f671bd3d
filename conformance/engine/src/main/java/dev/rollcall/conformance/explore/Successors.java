package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.explore.PossibleStates.Move;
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
 * Where the spec lets a step lead, which is to one state or to several. Immutable.
 *
 * @param wanted the one to which the system is to go if it has a choice
 * @param allowed all of them by their variables; empty if there is no other
 */
record Successors(Transition wanted, Map<Map<String, Value>, Transition> allowed) {

  Successors(Transition only) {
    this(only, Map.of());
  }

  /** Each state that these steps lead to, once. */
  static Map<Map<String, Value>, Transition> byState(List<Transition> steps) {
    Map<Map<String, Value>, Transition> states = new HashMap<>();
    for (Transition step : steps) {
      states.merge(step.to().values(), step, (first, second) -> first.isNew() ? first : second);
    }
    return states;
  }

  /** Returns a step once for each combination of choices that leads to a successor, if the systems take choices. */
  static List<ActionInstance> requests(
      ExplorableSystem.Factory factory, ActionInstance step, StateHandle from, Transition to) {
    return !factory.takesChoices() ? List.of(step)
        : from.choices(to.label(), Optional.of(to.to())).stream().map(all -> new ActionInstance(step.action(), all))
            .toList();
  }

  /** Returns the combinations of choices that a state offers to a system, whether or not their guards hold. */
  static Stream<Move> offers(SystemUnderTest system, StateHandle from) {
    return from.offered().stream().flatMap(label -> from.choices(label, Optional.empty()).stream()
        .filter(all -> !all.equals(label.params())).map(all -> new Move(
            new ActionInstance(label.action(), label.params()), new ActionInstance(label.action(), all), Map.of())))
        .filter(move -> system.instances().contains(move.step()));
  }

  /** Returns the label of a transition with the choices of its request, without which a trace cannot be replayed. */
  static ActionLabel label(Transition step, ActionInstance request) {
    Map<String, Value> params = new LinkedHashMap<>(step.label().params());
    params.putAll(request.params());
    return new ActionLabel(step.label().id(), step.label().action(), params, step.label().anonymous());
  }

  /** Compares a returned value with what those of the steps return that lead to the state that was reached. */
  static Optional<Mismatch> compare(Returned returned, List<Transition> steps, StateHandle reached) {
    return StepCheck.compare(returned, steps.stream().filter(step -> step.to().values().equals(reached.values()))
        .map(step -> returned.expected(step.label().params(), reached.values())).toList());
  }

  /** Of several successors, the one that a state resembles most. */
  StateHandle nearest(Map<String, Value> actual) {
    return allowed.values().stream().map(Transition::to)
        .min(Comparator.comparingInt(to -> Difference.betweenStates(to.values(), actual).stream()
            .mapToInt(variable -> variable.parts().size()).sum()))
        .orElseThrow();
  }

  /**
   * The successor to which the system has gone instead of the wanted one.
   *
   * @param mismatch between the system and the wanted successor
   * @return empty if the system is where the spec does not lead, or breaks a property
   */
  Optional<Transition> choice(SystemUnderTest system, Optional<Mismatch> mismatch) {
    boolean isElsewhere = mismatch.isPresent() && mismatch.get().kind() == Kind.STATE_DIFFERS
        && mismatch.get().details().violations().isEmpty();
    return isElsewhere && !allowed.isEmpty() ? Optional.ofNullable(allowed.get(system.project())) : Optional.empty();
  }
}
