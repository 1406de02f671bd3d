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
 * Records which guards of the spec were tested. A guard counts as tested once it is the only false guard of a refused
 * step. An implementation could omit an untested guard and still pass. Not thread-safe.
 *
 * <p>A condition does not count as a guard if it mentions a primed variable, or is part of a CASE or a universal
 * quantifier that does. A condition that only selects a branch is tested once it makes a step take another branch.
 */
public final class GuardCoverage {
  /** For each action and guard, whether it was tested. */
  private final Map<String, Map<String, Boolean>> isTried = new HashMap<>();
  private final Map<ActionLabel, ActionInstance> asked = new HashMap<>();
  /** The conditions that only select a branch. Most steps have none, and so need no evaluation where enabled. */
  private final Map<List<ActionLabel>, Set<String>> branchConditions = new HashMap<>();

  /**
   * Maps each implementation call to the corresponding spec steps in this state, whether enabled or not. Also registers
   * the guards of those steps for coverage.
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
   * Records a refusal. It covers a guard if that is the step's only false guard in every possible current state.
   *
   * @param labels for each such state, the spec's steps that correspond to the refused request
   */
  public void refused(String action, Map<StateHandle, List<ActionLabel>> labels) {
    List<Set<String>> sole =
        labels.entrySet().stream().map(state -> soleGuards(state.getKey(), state.getValue())).toList();
    sole.get(0).stream().filter(guard -> sole.stream().allMatch(other -> other.contains(guard)))
        .forEach(guard -> isTried.get(action).put(guard, true));
  }

  /**
   * Records the branch that a step takes. It covers a condition that selects it in every possible current state.
   *
   * @param labels for each such state, the spec's steps that correspond to the request, whether enabled or not
   */
  public void branched(String action, Map<StateHandle, List<ActionLabel>> labels) {
    Map<String, Boolean> known = isTried.computeIfAbsent(action, _ -> new HashMap<>());
    Set<String> untried = new HashSet<>();
    labels.forEach((state, steps) -> untried
        .addAll(branchConditions.computeIfAbsent(steps, unseen -> state.branchConditions(steps).keySet())));
    untried.removeIf(guard -> known.getOrDefault(guard, false));
    labels.forEach((state, steps) -> {
      if (!untried.isEmpty()) {
        Map<String, Boolean> selects = state.branchConditions(steps);
        untried.removeIf(guard -> !selects.getOrDefault(guard, false));
      }
    });
    untried.forEach(guard -> known.put(guard, true));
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
        .computeIfAbsent(action, _ -> new HashMap<>()).merge(guard, tried, Boolean::logicalOr)));
  }

  public List<String> untried() {
    return isTried.entrySet().stream().flatMap(action -> action.getValue().entrySet().stream()
        .filter(guard -> !guard.getValue()).map(guard -> action.getKey() + ": " + guard.getKey())).sorted().toList();
  }
}
