package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An action with values for its parameters: one step that can be requested from a system under test. Immutable. */
public final class ActionInstance {
  private final String action;
  private final Map<String, Value> params;
  /** Caches {@link #step()}; null until first used. A replay needs the text either in most states or not at all. */
  private volatile String step;

  /**
   * @param action the action's TLA+ name
   * @param params its parameters by name, in the order the spec quantifies them
   */
  public ActionInstance(String action, Map<String, Value> params) {
    this.action = action;
    this.params = Collections.unmodifiableMap(new LinkedHashMap<>(params));
  }

  /** Returns the step to request from the system under test. Omits the parameters that the system chooses itself. */
  public static ActionInstance asked(SystemUnderTest of, String action, Map<String, Value> params) {
    Map<String, Value> given = new LinkedHashMap<>(params);
    given.keySet().removeAll(of.chosenParameters(action));
    return new ActionInstance(action, given);
  }

  /**
   * Returns those of the {@code offered} steps that the adapter does not list, although it lists their action with
   * other parameter values. Even if the spec never enables such a step, the implementation must be shown to refuse it.
   */
  public static List<ActionInstance> unlisted(SystemUnderTest in, Collection<ActionInstance> offered) {
    Set<ActionInstance> listed = new HashSet<>(in.instances());
    return offered.stream()
        .filter(step -> !listed.contains(step) && listed.stream().anyMatch(other -> other.action.equals(step.action)))
        .toList();
  }

  public String action() {
    return action;
  }

  public Map<String, Value> params() {
    return params;
  }

  /** Returns the action and its parameters as text, in the format of {@link TraceState#enabled}. */
  public String step() {
    if (step == null) {
      step = TraceState.step(action, params);
    }
    return step;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ActionInstance that
        && action.equals(that.action)
        && params.equals(that.params);
  }

  @Override
  public int hashCode() {
    return 31 * action.hashCode() + params.hashCode();
  }

  @Override
  public String toString() {
    return step();
  }
}
