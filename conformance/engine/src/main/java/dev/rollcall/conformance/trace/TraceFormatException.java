package dev.rollcall.conformance.trace;

/**
 * Thrown if the input is not valid Informal Trace Format, or exceeds {@link ItfLimits}. Retrying does not help. The
 * message gives the location, the problem and the remedy.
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

  /** Returns the problem alone, without the location and remedy, which apply only to trace files. */
  public String problem() {
    return problem;
  }
}
