package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.trace.NondeterministicParams;
import dev.rollcall.conformance.trace.Picks;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.Map;

/** Decides which parameters a system is sent for a step of a trace. They are those that exploration would send. */
public final class Requests {
  private Requests() {}

  /** Omits the parameters that the system chooses itself, and adds the step's choices if the system takes them. */
  public static Map<String, Value> params(SystemUnderTest.Factory factory, SystemUnderTest system, TraceState step) {
    Map<String, Value> asked = withoutChoices(system, step);
    Map<String, Value> choices = choices(factory, step);
    return choices.isEmpty() ? asked : NondeterministicParams.withChoices(asked, choices);
  }

  /** Omits the parameters that the system chooses itself. */
  public static Map<String, Value> withoutChoices(SystemUnderTest system, TraceState step) {
    return step.params() instanceof Picks || system.chosenParameters(step.action()).isEmpty() ? step.params()
        : ActionInstance.asked(system, step.action(), step.params()).params();
  }

  static Map<String, Value> choices(SystemUnderTest.Factory factory, TraceState step) {
    return factory.takesChoices() ? NondeterministicParams.choices(step.params()) : Map.of();
  }
}
