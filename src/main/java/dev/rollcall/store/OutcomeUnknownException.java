package dev.rollcall.store;

/**
 * Thrown when a transaction was either applied in full or not at all, and it is not known which. The store will not
 * apply it later, so read the affected keys to decide whether to retry. If a request to {@link dev.rollcall.Actors}
 * fails with this exception, the member may still be retrying that request.
 */
public final class OutcomeUnknownException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public OutcomeUnknownException(String message) {
    super(message);
  }
}
