package dev.rollcall.runtime.dispatch;

import dev.rollcall.runtime.loop.Supervisor;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Tracks the application's incomplete futures, so that closing the member can cancel them. Thread-safe. */
public final class OpenFutures {
  private final String node;
  private final Supervisor supervisor;
  private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** @param node the name of the node, for messages */
  OpenFutures(String node, Supervisor supervisor) {
    this.supervisor = supervisor;
    this.node = node;
  }

  /** A hook that runs just before a thread blocks on a future. */
  public interface Waiter {
    /**
     * Called before a thread blocks on the future. May run work that the future depends on, within the timeout. Throws
     * if waiting would deadlock.
     */
    void beforeWaiting(CompletableFuture<?> future, long nanos) throws InterruptedException;
  }

  /**
   * Returns a future that throws instead of deadlocking. {@code caller} returns true if the current thread must not
   * block on the future.
   */
  public <T> CompletableFuture<T> completedAfter(BooleanSupplier caller) {
    return servedBy((future, nanos) -> {
      if (caller.getAsBoolean()) {
        throw waitsForItself();
      }
    });
  }

  /** Returns a future with a hook: the waiter runs before any thread blocks on the future or a dependent stage. */
  public <T> CompletableFuture<T> servedBy(Waiter waiter) {
    return opened(new Served<>(waiter));
  }

  /** Returns the exception to throw if waiting for a future would deadlock the calling thread. */
  public IllegalStateException waitsForItself() {
    return new IllegalStateException("a listener of " + node + " waits for a future that completes only after the "
        + "listener, or the job of an election, has returned. Continue in thenAccept, or wait on another thread");
  }

  /** Returns a future that may complete on any thread. */
  public <T> CompletableFuture<T> completedAnywhere() {
    return opened(new CompletableFuture<>());
  }

  @SuppressWarnings("CollectionUndefinedEquality") // The set compares futures by identity, which is intended.
  private <T> CompletableFuture<T> opened(CompletableFuture<T> future) {
    open.add(future);
    future.whenComplete((value, failure) -> open.remove(future));
    if (closed) {
      cancel(future);
    }
    return future;
  }

  /** Returns an action for {@code whenComplete} that completes the target in the same way, without wrapping a failure. */
  public static <T> BiConsumer<T, Throwable> completing(CompletableFuture<T> target) {
    return (value, failure) -> {
      if (failure == null) {
        target.complete(value);
      } else {
        target.completeExceptionally(failure);
      }
    };
  }

  /** Cancels all incomplete futures, and any that are created later. */
  public void close() {
    closed = true;
    open.forEach(future -> supervisor.run(() -> cancel(future)));
  }

  boolean isClosed() {
    return closed;
  }

  /** Cancels the future because the member was closed, unless it is already complete. */
  public void cancel(CompletableFuture<?> future) {
    future.completeExceptionally(new CancellationException(node + " was closed"));
  }

  private static final class Served<T> extends CompletableFuture<T> {
    private final Waiter waiter;

    Served(Waiter waiter) {
      this.waiter = waiter;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
      return new Served<>(waiter);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
      beforeWaiting(Long.MAX_VALUE);
      return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
      long began = System.nanoTime();
      long nanos = Math.max(0, unit.toNanos(timeout));
      beforeWaiting(nanos);
      return super.get(nanos - (System.nanoTime() - began), TimeUnit.NANOSECONDS);
    }

    @Override
    public T join() {
      boolean interrupted = false;
      try {
        while (true) {
          try {
            beforeWaiting(Long.MAX_VALUE);
            return super.join();
          } catch (InterruptedException e) {
            interrupted = true;
          }
        }
      } finally {
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }

    private void beforeWaiting(long nanos) throws InterruptedException {
      if (!isDone()) {
        waiter.beforeWaiting(this, nanos);
      }
    }
  }
}
