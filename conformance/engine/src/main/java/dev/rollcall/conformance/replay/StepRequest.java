package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A step that a system is asked to take, with all that a trace may record about it.
 *
 * @param action the action's TLA+ name
 * @param params its parameters by name
 * @param arePicks whether the parameters are {@linkplain TraceState#arePicks picks}
 * @param choices the values that a trace records for the existentially quantified variables inside the action; empty
 *     unless the system {@linkplain SystemUnderTest.Factory#takesChoices takes choices}
 * @param wanted the spec's variables in the successor state that the caller would like the system to choose
 */
public record StepRequest(
    String action, Map<String, Value> params, boolean arePicks, Map<String, Value> choices, Map<String, Value> wanted) {

  /** Creates a request with ordinary parameters and no choices. */
  public StepRequest(String action, Map<String, Value> params, Map<String, Value> wanted) {
    this(action, params, false, Map.of(), wanted);
  }

  /** Returns the parameters, followed by the choices. */
  public Map<String, Value> paramsAndChoices() {
    if (choices.isEmpty()) {
      return params;
    }
    Map<String, Value> all = new LinkedHashMap<>(params);
    all.putAll(choices);
    return all;
  }

  /** Returns a copy that leaves the choices to the system. */
  public StepRequest withoutChoices() {
    return new StepRequest(action, params, arePicks, Map.of(), wanted);
  }
}
