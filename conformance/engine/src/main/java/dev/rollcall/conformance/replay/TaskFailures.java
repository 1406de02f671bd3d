package dev.rollcall.conformance.replay;

/** Propagates the failure of a task to the thread that waits for it. */
public final class TaskFailures {
  private TaskFailures() {}

  /** Returns a task's failure as an unchecked exception for the caller to throw. Throws an {@link Error} directly. */
  public static RuntimeException unchecked(Throwable failure) {
    if (failure instanceof Error error) {
      throw error;
    }
    return failure instanceof RuntimeException exception ? exception : new IllegalStateException(failure);
  }
}
