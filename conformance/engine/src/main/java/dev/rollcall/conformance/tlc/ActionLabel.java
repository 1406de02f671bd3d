package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.Map;

/**
 * Identifies a step by its TLA+ action name and its parameter values, in declaration order. If TLC splits an action on
 * a quantifier inside it, the quantified variable also counts as a parameter. TLC cannot split on a quantifier whose
 * set depends on the state.
 *
 * @param id index in the run's table of labels; equal names and parameters get the same id
 * @param anonymous whether the step is an unnamed part of the next-state relation; {@code action} is then the name of
 *     the relation
 */
public record ActionLabel(int id, String action, Map<String, Value> params, boolean anonymous) {
  /** Returns this label in the format of {@link TraceState#step(String, Map)}. */
  public String step() {
    return TraceState.step(action, params);
  }
}
