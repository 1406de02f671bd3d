package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A step or an initial state that TLC did not find itself, for {@link Tlc#evaluateStep}. It need not be reachable.
 *
 * @param constants replace those of the configuration; the value of an operator is a function of its arguments
 * @param modelValues the names that are not strings. A string may have quotes, as in {@link Expression.Spec}
 * @param states an initial state, or the states before and after a step
 */
public record GivenStep(Map<Symbol, Value> constants, Set<String> modelValues, List<TraceState> states) {
  /** What a formula says about the given states. */
  public enum Role {
    /** An ASSUME, named by its place. */
    ASSUMPTION,
    /** An invariant, in the state before the step. */
    INVARIANT_BEFORE,
    /** A conjunct of the initial predicate. */
    INIT,
    /** A disjunct of the next-state relation. */
    ACTION,
    /** An invariant in the last state, or a part of a property that is about the step or the initial state. */
    PROPERTY
  }

  /**
   * The value of a formula.
   *
   * @param error why TLC cannot evaluate it; empty if it can
   */
  public record Formula(Role role, String name, boolean isTrue, String error) {
    public boolean isFalse() {
      return !isTrue && error.isEmpty();
    }
  }
}
