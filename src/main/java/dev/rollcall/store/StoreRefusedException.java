package dev.rollcall.store;

/**
 * Thrown when the store answers with an error that a retry does not resolve, for example because the database is locked
 * or requires a tenant. Nothing was applied. A retry is safe, but fails while the cause lasts. Most causes need an
 * operator.
 *
 * <p>After a switch to a standby, the former source stays locked. The lock of a restore does end, but members that only
 * wait for it reuse terms and epochs: stop them, and follow the steps in {@code docs/recovery.md}.
 */
public final class StoreRefusedException extends StoreUnavailableException {
  private static final long serialVersionUID = 1L;

  /** @param cause the store's own error */
  public StoreRefusedException(String message, Throwable cause) {
    super(message, cause);
  }
}
