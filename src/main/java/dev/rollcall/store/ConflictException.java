package dev.rollcall.store;

/**
 * Thrown when a commit fails because another transaction wrote a key that this one had read. Nothing was applied. Retry
 * the transaction from the start, as {@link Store#run} does.
 */
public final class ConflictException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ConflictException(String message) {
    super(message);
  }
}
