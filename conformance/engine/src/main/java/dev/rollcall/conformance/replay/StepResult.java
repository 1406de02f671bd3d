package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.trace.Value;
import java.util.Map;
import java.util.Optional;

/** The result of asking the system under test for a step: performed or refused. Immutable. */
public sealed interface StepResult {

  /** The system performed the step. The action's return value is present if it must be compared with the spec. */
  record Performed(Optional<Returned> returned) implements StepResult {
    public Performed() {
      this(Optional.empty());
    }
  }

  /**
   * A value that the implementation returned from a step. It must equal the action's parameter with the given name or,
   * if there is no such parameter, the spec variable with that name after the step.
   */
  record Returned(String name, Value value) {
    /**
     * Returns the value that the spec expects from a step with these parameters and this successor state.
     *
     * @throws UnreplayableTraceException if no parameter or variable has this name
     */
    public Value expected(Map<String, Value> params, Map<String, Value> after) {
      Value expected = params.getOrDefault(name, after.get(name));
      if (expected == null) {
        throw new UnreplayableTraceException("the action returns " + name + ", which is neither one of its parameters "
            + params.keySet() + " nor a variable " + after.keySet());
      }
      return expected;
    }
  }

  /**
   * A guard of the implementation refused the step, and nothing changed.
   *
   * @param reason a readable description of the guard; refusals are counted by reason
   */
  record Refused(String reason) implements StepResult {}

  static StepResult performed() {
    return new Performed();
  }

  /** Creates the result of a step that returned a value, which must equal the named spec parameter or variable. */
  static StepResult returned(String name, Value value) {
    return new Performed(Optional.of(new Returned(name, value)));
  }

  static StepResult refused(String reason) {
    return new Refused(reason);
  }
}
