package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.StateHandle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records which guards of the specification were the only reason for a refusal. An implementation may lack any other
 * guard and still pass. Not thread-safe.
 */
public final class GuardCoverage {
  /** For each action and guard, whether a step was ever refused while only that guard was false. */
  private final Map<String, Map<String, Boolean>> isTried = new HashMap<>();
  private final Map<ActionLabel, ActionInstance> asked = new HashMap<>();

  /**
   * Returns the spec's enabled and disabled steps in a state, grouped by the call to the implementation that each maps
   * to. Also registers their guards for coverage.
   */
  public Map<ActionInstance, List<ActionLabel>> offered(SystemUnderTest system, StateHandle state) {
    Map<ActionInstance, List<ActionLabel>> steps = new LinkedHashMap<>();
    for (ActionLabel label : state.offered()) {
      ActionInstance step = asked.computeIfAbsent(label, unseen -> {
        soleGuards(state, List.of(label));
        return ActionInstance.asked(system, label.action(), label.params());
      });
      steps.computeIfAbsent(step, key -> new ArrayList<>(1)).add(label);
    }
    return steps;
  }

  /**
   * Records a refusal. A guard is covered if it alone disables the step in every state that the system may be in.
   *
   * @param labels for each such state, the spec's steps that correspond to the refused request
   */
  public void refused(String action, Map<StateHandle, List<ActionLabel>> labels) {
    List<Set<String>> sole =
        labels.entrySet().stream().map(state -> soleGuards(state.getKey(), state.getValue())).toList();
    sole.get(0).stream().filter(guard -> sole.stream().allMatch(other -> other.contains(guard)))
        .forEach(guard -> isTried.get(action).put(guard, true));
  }

  private Set<String> soleGuards(StateHandle state, List<ActionLabel> labels) {
    Set<String> sole = new HashSet<>();
    for (ActionLabel label : labels) {
      Map<String, Boolean> known = isTried.computeIfAbsent(label.action(), action -> new HashMap<>());
      state.guards(label, guard -> !known.getOrDefault(guard, false)).forEach((guard, isSole) -> {
        known.putIfAbsent(guard, false);
        if (isSole) {
          sole.add(guard);
        }
      });
    }
    return sole;
  }

  public void add(GuardCoverage other) {
    other.isTried.forEach((action, guards) -> guards.forEach((guard, tried) -> isTried
        .computeIfAbsent(action, any -> new HashMap<>()).merge(guard, tried, Boolean::logicalOr)));
  }

  public List<String> untried() {
    return isTried.entrySet().stream().flatMap(action -> action.getValue().entrySet().stream()
        .filter(guard -> !guard.getValue()).map(guard -> action.getKey() + ": " + guard.getKey())).sorted().toList();
  }
}
