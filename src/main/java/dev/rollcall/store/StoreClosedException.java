package dev.rollcall.store;

/**
 * Thrown when a store, or the database that it borrows, has been closed. Unlike an outage, this is permanent: do not
 * retry, but open a new store and start new members on it.
 */
public final class StoreClosedException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public StoreClosedException(String message) {
    super(message);
  }

  public StoreClosedException(String message, Throwable cause) {
    super(message, cause);
  }
}
