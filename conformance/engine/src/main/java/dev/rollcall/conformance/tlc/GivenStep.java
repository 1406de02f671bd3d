package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A step or initial state that the caller supplies to {@link Tlc#evaluateStep}. It need not be reachable.
 *
 * @param constants values that replace the configured ones; an operator is given as a function of its arguments
 * @param modelValues the names that denote model values. A string may be quoted, as in {@link Expression.Spec}
 * @param states an initial state, or the states before and after a step
 */
public record GivenStep(Map<Symbol, Value> constants, Set<String> modelValues, List<TraceState> states) {
  /** The part of the spec that an evaluated formula belongs to. */
  public enum Role {
    /** An ASSUME, named by its source location. */
    ASSUMPTION,
    /** An invariant, evaluated in the state before the step. */
    INVARIANT_BEFORE,
    /** A conjunct of the initial predicate. */
    INIT,
    /** A disjunct of the next-state relation. */
    ACTION,
    /**
     * A checked property: an invariant, or a PROPERTY's action formula or initial condition. Invariants are evaluated
     * in the last supplied state.
     */
    PROPERTY
  }

  /**
   * The result of evaluating a formula.
   *
   * @param error TLC's evaluation error; empty if there was none
   */
  public record Formula(Role role, String name, boolean isTrue, String error) {
    public boolean isFalse() {
      return !isTrue && error.isEmpty();
    }
  }
}
