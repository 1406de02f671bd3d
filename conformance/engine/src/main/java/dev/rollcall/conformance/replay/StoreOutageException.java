package dev.rollcall.conformance.replay;

/**
 * Thrown if the database under a replay fails, although the trace has not caused it. That says nothing about the
 * implementation, so it ends the run instead of counting as a divergence.
 */
public final class StoreOutageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StoreOutageException(Throwable cause) {
    super(cause);
  }
}
