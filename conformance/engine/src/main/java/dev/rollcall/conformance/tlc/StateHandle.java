package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One state of a run, converted only when asked. Safe to keep after the callback and after the run;
 * it then keeps TLC's state alive.
 */
public interface StateHandle {
  /** TLC's fingerprint: the identity of the state. Under symmetry all its permutations share it. */
  long fingerprint();

  /**
   * Every variable by name, sorted. Computed at the first call; a variable that a transition leaves alone has
   * the same {@code Value} object in its target as in its source.
   */
  VariableMap values();

  /**
   * Every step that the spec allows in this state, none of them marked as new. Evaluated at each call, on the calling
   * thread; one call at a time for states of one run.
   */
  List<Transition> steps();

  /** Returns the steps that the spec allows in this state, in its order, each as {@link ActionLabel#step} writes it. */
  default List<String> enabled() {
    return steps().stream().map(step -> step.label().step()).distinct().toList();
  }

  /**
   * Returns the named steps that the next-state relation offers in this state, whether or not their guards hold. All
   * states return the same list object if only constants decide what is offered. Empty if that is not known.
   */
  default List<ActionLabel> offered() {
    return List.of();
  }

  /**
   * Returns the parameters of a step with the choices inside its action, as {@code m} in {@code Ready /\ \E m \in inbox
   * : ...}, once for each combination. Never empty.
   *
   * @param to the successor to which they lead; empty for all that the sets have, whether or not the guards hold
   */
  default List<Map<String, Value>> choices(ActionLabel step, Optional<StateHandle> to) {
    return List.of(step.params());
  }

  /**
   * Returns the guards of an offered step, each as its text and place, with whether it alone disables the step in this
   * state. A guard that cannot be evaluated counts as true.
   *
   * @param isWanted the guards for which the answer matters, which are evaluated first
   */
  default Map<String, Boolean> guards(ActionLabel step, Predicate<String> isWanted) {
    return Map.of();
  }
}
