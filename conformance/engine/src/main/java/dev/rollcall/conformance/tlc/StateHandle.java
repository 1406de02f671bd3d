package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A TLC state whose values are converted lazily. A handle stays valid after the callback and after the run, and keeps
 * the underlying state in memory.
 */
public interface StateHandle {
  /** Returns TLC's fingerprint, which identifies the state. Under symmetry, all its permutations share it. */
  long fingerprint();

  /**
   * Returns the variables, sorted by name and converted on the first call. A variable that a transition leaves
   * unchanged has the same {@code Value} instance in the source and target states.
   */
  VariableMap values();

  /**
   * Returns all transitions from this state, none of them marked as new. Each call evaluates them on the calling
   * thread. Calls on states of the same run must not be concurrent.
   */
  List<Transition> steps();

  /** Returns the steps enabled in this state, in spec order, formatted by {@link ActionLabel#step}. */
  default List<String> enabled() {
    return steps().stream().map(step -> step.label().step()).distinct().toList();
  }

  /**
   * Returns the named steps of the next-state relation in this state, enabled or not, or an empty list if they are
   * unknown. If the steps depend only on constants, all states return the same list instance.
   */
  default List<ActionLabel> offered() {
    return List.of();
  }

  /**
   * Returns the possible values of the action's existentially quantified variables, such as {@code m} in {@code Ready
   * /\ \E m \in inbox : ...}. Each map holds one combination, plus the step's parameters. The result is never empty.
   *
   * @param to the required next state; if empty, all combinations are returned and guards are ignored
   */
  default List<Map<String, Value>> choices(ActionLabel step, Optional<StateHandle> to) {
    return List.of(step.params());
  }

  /**
   * Evaluates the guards of a step from {@link #offered} in this state. A guard maps to true if it alone disables the
   * step. Guards are keyed by text and location. A guard that cannot be evaluated is assumed to hold.
   *
   * @param isWanted selects the guards of interest, which are evaluated first
   */
  default Map<String, Boolean> guards(ActionLabel step, Predicate<String> isWanted) {
    return Map.of();
  }

  /**
   * Returns those {@link #guards} that only select a branch, such as {@code P} and {@code ~P} in two disjuncts. A guard
   * maps to true if it is false in this state, and for that reason another branch is taken.
   *
   * @param steps steps from {@link #offered}, which together count as one step
   */
  default Map<String, Boolean> branchConditions(List<ActionLabel> steps) {
    return Map.of();
  }
}
