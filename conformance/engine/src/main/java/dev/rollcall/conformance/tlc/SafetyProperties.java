package dev.rollcall.conformance.tlc;

import java.util.List;
import java.util.Optional;

/**
 * Evaluates a configuration's invariants and action properties on the states of an {@link Evaluator}. Each check
 * returns the name of the first violated property, as the configuration lists it.
 */
public interface SafetyProperties {
  /** Checks the invariants, and the conjuncts of properties that describe the initial state. */
  Optional<String> violatedInitially(StateHandle state);

  /** Checks the invariants. */
  Optional<String> violatedIn(StateHandle state);

  /** Checks the invariants in the target of a step, and the action properties on the step. */
  Optional<String> violatedBy(StateHandle from, StateHandle to);

  /** Returns the properties that have a liveness condition. These checks cover only their other conjuncts. */
  List<String> unchecked();
}
