package dev.rollcall.conformance.replay;

/**
 * Thrown if the database used for a replay fails, and the failure is not part of the trace. Such an outage says nothing
 * about the implementation, so it aborts the run and does not count as a divergence.
 */
public final class StoreOutageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StoreOutageException(Throwable cause) {
    super(cause);
  }
}
