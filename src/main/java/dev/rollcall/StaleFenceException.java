package dev.rollcall;

/**
 * Thrown by {@link Fence#check} when the fence's term or epoch has ended. The transaction must not be committed, and
 * the process must stop acting as primary or leader, or stop the actor.
 */
public final class StaleFenceException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public StaleFenceException(String message) {
    super(message);
  }
}
