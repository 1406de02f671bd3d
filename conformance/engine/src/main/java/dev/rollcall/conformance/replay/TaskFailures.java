package dev.rollcall.conformance.replay;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Propagates the failure of a task to the thread that waits for it. */
public final class TaskFailures {
  private TaskFailures() {}

  /** Waits for a task's result. Its failure, or an interrupt of the waiting thread, is thrown unchecked. */
  public static <T> T await(Future<T> task) {
    try {
      return task.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for a task", e);
    } catch (ExecutionException e) {
      throw unchecked(e.getCause());
    }
  }

  /** Returns a task's failure as an unchecked exception for the caller to throw. Throws an {@link Error} directly. */
  public static RuntimeException unchecked(Throwable failure) {
    if (failure instanceof Error error) {
      throw error;
    }
    return failure instanceof RuntimeException exception ? exception : new IllegalStateException(failure);
  }
}
