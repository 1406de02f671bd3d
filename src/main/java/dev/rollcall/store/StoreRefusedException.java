package dev.rollcall.store;

/**
 * Thrown when the store answers with an error that lasts until an operator acts, for example because the database is
 * locked or requires a tenant. Nothing was applied. A retry is safe, but fails until the cause has been repaired.
 */
public final class StoreRefusedException extends StoreUnavailableException {
  private static final long serialVersionUID = 1L;

  /** @param cause the store's own error */
  public StoreRefusedException(String message, Throwable cause) {
    super(message, cause);
  }
}
