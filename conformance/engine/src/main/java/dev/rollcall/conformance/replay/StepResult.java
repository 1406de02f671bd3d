package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.trace.Value;
import java.util.Map;
import java.util.Optional;

/** The answer of the system under test to a step. Immutable. */
public sealed interface StepResult {

  /**
   * The step was taken.
   *
   * @param returned what the action returned, if that is to be compared with the spec
   */
  record Performed(Optional<Returned> returned) implements StepResult {
    public Performed() {
      this(Optional.empty());
    }
  }

  /**
   * The value that an action returned.
   *
   * @param name the parameter of the action, or else the variable after the step, that must have this value
   */
  record Returned(String name, Value value) {
    /**
     * Returns what a step of the spec returns.
     *
     * @throws UnreplayableTraceException if the step has nothing of this name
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
   * The system's own guard declined; nothing changed.
   *
   * @param reason which guard, in words an engineer can act on; refusals are counted by it
   */
  record Refused(String reason) implements StepResult {}

  static StepResult performed() {
    return new Performed();
  }

  /** The step was taken, and returned what the spec has in the parameter or variable with this name. */
  static StepResult returned(String name, Value value) {
    return new Performed(Optional.of(new Returned(name, value)));
  }

  static StepResult refused(String reason) {
    return new Refused(reason);
  }
}
