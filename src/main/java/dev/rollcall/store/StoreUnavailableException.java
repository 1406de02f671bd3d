package dev.rollcall.store;

/**
 * Thrown when the store cannot be reached. Nothing was applied. The transaction can no longer be used, and it is safe
 * to retry with a new one.
 *
 * <p>Once a commit has been sent, a store may throw this exception only if the error proves that nothing was applied.
 * Otherwise the outcome is {@link CommitOutcome.Unknown}.
 */
public class StoreUnavailableException extends RuntimeException {

  public StoreUnavailableException(String message) {
    super(message);
  }

  public StoreUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }

  private StoreUnavailableException(String message, boolean stackTrace) {
    super(message, null, stackTrace, stackTrace);
  }

  /**
   * Creates an exception without a stack trace, for simulations that inject millions of store failures and would
   * otherwise spend most of their time filling in stack traces.
   */
  public static StoreUnavailableException withoutStackTrace(String message) {
    return new StoreUnavailableException(message, false);
  }
}
