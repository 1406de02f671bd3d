package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.trace.Remedy;
import dev.rollcall.conformance.trace.Value;
import java.util.Collection;
import java.util.TreeSet;

/**
 * Thrown if the trace does not match the adapter. This is a set-up error, not a divergence of the implementation, and a
 * retry fails in the same way. The replayer adds the trace name and the state index to the adapter's message.
 */
public class UnreplayableTraceException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private String place = "";

  public UnreplayableTraceException(String message) {
    super(message);
  }

  /** Prefixes the message with a trace name and a state index. Only the first call has an effect. */
  public final void locate(String traceName, int index) {
    if (place.isEmpty()) {
      place = traceName + ": state " + index + ": ";
    }
  }

  @Override
  public final String getMessage() {
    return place + super.getMessage();
  }

  /** The trace takes an action that the adapter does not know. */
  public static final class UnknownActionException extends UnreplayableTraceException {
    private static final long serialVersionUID = 1L;

    private final String action;

    public UnknownActionException(String action, Collection<String> known) {
      super("unknown action \"" + action + "\"; the adapter knows " + String.join(", ", new TreeSet<>(known))
          + ". Map the spec's new action to the implementation, or correct the trace");
      this.action = action;
    }

    public String action() {
      return action;
    }
  }

  /** Thrown if an action's parameters in the trace differ from those that the adapter expects. */
  public static final class BadParameterException extends UnreplayableTraceException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception from a parameter's expected and actual values. Pass "nothing" for a missing value. */
    public BadParameterException(String action, String parameter, String expected, Object found) {
      super("action " + action + ", parameter \"" + parameter + "\": expected " + expected + ", found "
          + (found instanceof Value value ? value.describe() : found)
          + ". Use this parameter name in the action's quantifier in Next, and in the traces");
    }
  }

  /**
   * Thrown if the spec takes a step that the adapter does not list. Such a step would never be tried in the states
   * where the implementation must refuse it.
   */
  public static final class UnaskedStepException extends UnreplayableTraceException {
    private static final long serialVersionUID = 1L;

    public UnaskedStepException(ActionInstance step) {
      super("the spec takes " + step
          + ", but the adapter does not list it among its steps, so nothing would check that the"
          + " implementation refuses it where the spec disables it. Widen the sets of its parameters"
          + Remedy.of("", ", such as @In(\"...\")"));
    }
  }

  /** A constant of the trace, or the shape of its first state, does not match the adapter. */
  public static final class BadTraceConstantException extends UnreplayableTraceException {
    private static final long serialVersionUID = 1L;

    public BadTraceConstantException(String constant, String problem) {
      super("constant \"" + constant + "\": " + problem);
    }
  }
}
