package dev.rollcall.runtime.dispatch;

import org.jspecify.annotations.Nullable;

/**
 * What the runtime holds in place of the application's future. It can only queue a result, which {@link Replies}
 * delivers in a separate task. So any thread may provide the result at any point, also under the ownership lock. The
 * first result counts. Thread-safe.
 *
 * @param <T> the type of the result
 */
public sealed interface Reply<T> permits Replies.Pending {
  void succeed(@Nullable T value);

  void fail(Throwable failure);

  /** Fails for a cause that can fail many requests at once. Their stages cannot then occupy all request threads. */
  void failWithBatch(Throwable failure);

  /** Returns whether there is no result yet, and the caller has not given up. */
  boolean isAwaited();

  /**
   * Runs an action once the reply is no longer {@linkplain #isAwaited awaited}, before a result is submitted for
   * delivery. The action must not block. Neither it nor this method runs under the ownership lock.
   */
  void onEnded(Runnable action);

  /**
   * Runs an action if the future completes in another way, such as by cancellation or a timeout, even if a result is
   * already queued. The action must not block. Neither it nor this method runs under the ownership lock.
   */
  void onAbandoned(Runnable action);
}
