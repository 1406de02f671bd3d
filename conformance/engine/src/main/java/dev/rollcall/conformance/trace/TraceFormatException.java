package dev.rollcall.conformance.trace;

/**
 * The input is not a trace in the Informal Trace Format, or exceeds {@link ItfLimits}. Reading the same bytes again
 * fails again. The message names the place, what is wrong and what to do.
 */
public final class TraceFormatException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String problem;

  TraceFormatException(String message, Throwable cause) {
    super(message, cause);
    this.problem = message;
  }

  TraceFormatException(String place, String problem, String advice, Throwable cause) {
    super(place + ": " + problem + ". " + advice, cause);
    this.problem = problem;
  }

  /** Returns what is wrong, without the place and the advice, which are those of a trace file. */
  public String problem() {
    return problem;
  }
}
