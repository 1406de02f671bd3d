package dev.rollcall;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A worker that learns why it is closed, and can report that it has failed. An {@link ActorFactory} may return one in
 * place of a plain {@link AutoCloseable}.
 */
@FunctionalInterface
public interface ActorWorker extends AutoCloseable {
  /** Why a worker is closed, as known when the call begins. */
  enum CloseReason {
    /**
     * The actor is moved or deactivated, or the member leaves. The lease is valid, and the next host waits for up to
     * {@code drainTimeout}, so this is the time for a last fenced write.
     */
    HANDOVER,
    /**
     * The lease has expired, the member was closed without leaving, or the actor was given up after a timeout. Another
     * host may already run it, and the store may be unavailable: stop at once, and write nothing.
     */
    LOST,
    /** The worker's {@link ActorWorker#completion} has completed exceptionally. */
    FAILED
  }

  /** Stops all work of this worker. The member calls this method once, and never calls {@link #close()}. */
  void close(CloseReason reason) throws Exception;

  /** Closes the worker with the reason {@link CloseReason#LOST}, and wraps a failure in an unchecked exception. */
  @Override
  default void close() {
    try {
      close(CloseReason.LOST);
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IllegalStateException("the worker failed to close", e);
    }
  }

  /**
   * Returns a stage that completes exceptionally if the work fails, such as the future of the worker's loop. The member
   * then closes the worker, and the actor is started again as after a failed start: on another host if there is one,
   * and with exponential backoff. A normal completion has no effect, nor has a failure after the worker is asked to
   * close. The member calls this method once, after opening the worker.
   */
  default CompletionStage<?> completion() {
    return CompletableFuture.completedFuture(null);
  }
}
