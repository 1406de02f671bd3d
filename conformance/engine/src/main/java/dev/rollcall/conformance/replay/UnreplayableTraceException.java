package dev.rollcall.conformance.replay;

import java.util.Collection;
import java.util.TreeSet;

/**
 * The trace and the adapter do not fit together, so replaying says nothing about the implementation. This is an error
 * of the set-up, not a divergence; trying again gives the same. Thrown by adapters without a place; the replayer adds
 * the trace and the state index to the message.
 */
public class UnreplayableTraceException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private String place = "";

  public UnreplayableTraceException(String message) {
    super(message);
  }

  /** Says where it happened, once: on which way, and at which state of it. */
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

    /**
     * The step has no name of its own in the spec.
     *
     * @param place where it stands
     */
    public UnknownActionException(UnknownActionException unnamed, String place) {
      super("the step at " + place + " has no name: it is written out in the next-state relation. Define it there,"
          + " as in `Close(t) == ...`, and put the name in its place; or give the adapter an action "
          + unnamed.action + " that stands for all such steps");
      this.action = unnamed.action;
    }

    /** Returns the action's name. */
    public String action() {
      return action;
    }
  }

  /** The trace gives an action other parameters than the adapter expects. */
  public static final class BadParameterException extends UnreplayableTraceException {
    private static final long serialVersionUID = 1L;

    /**
     * @param expected what the adapter needs there
     * @param found what the trace has, or "nothing"
     */
    public BadParameterException(String action, String parameter, String expected, Object found) {
      super("action " + action + ", parameter \"" + parameter + "\": expected " + expected + ", found " + found
          + ". Quantify it around the action in Next, and record it in traces, under this name");
    }
  }

  /**
   * The spec takes a step that is none of the system's instances, so that it would not be tried where it is disabled.
   */
  public static final class UnaskedStepException extends UnreplayableTraceException {
    private static final long serialVersionUID = 1L;

    public UnaskedStepException(ActionInstance step) {
      super("the spec takes " + step
          + ", but the adapter does not list it among the steps to be asked for, and so would not"
          + " be asked for it where the spec disables it. Widen the sets of its parameters, such as @In(\"...\")");
    }
  }

  /** A constant that the trace records, or the shape of its first state, is not what the adapter needs. */
  public static final class BadTraceConstantException extends UnreplayableTraceException {
    private static final long serialVersionUID = 1L;

    public BadTraceConstantException(String constant, String problem) {
      super("constant \"" + constant + "\": " + problem);
    }
  }
}
