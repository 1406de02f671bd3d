package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.Map;

/**
 * Identifies a step by its TLA+ action name and its parameter values, in declaration order. Quantified variables on
 * which TLC splits an action count as parameters. TLC cannot split on those that depend on the state, so they do not
 * appear.
 *
 * @param id index in the run's table of labels; the same name and parameters have the same id
 * @param anonymous whether the step is an unnamed part of the next-state relation, in which case {@code action} is the
 *     name of the relation
 */
public record ActionLabel(int id, String action, Map<String, Value> params, boolean anonymous) {
  /** Returns this label in the format of {@link TraceState#step(String, Map)}. */
  public String step() {
    return TraceState.step(action, params);
  }
}
