package dev.rollcall.runtime.dispatch;

import dev.rollcall.runtime.dispatch.Replies.Waiter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that runs a hook before any thread blocks on it or on a dependent stage. */
final class HookedFuture<T> extends CompletableFuture<T> {
  private final Waiter waiter;

  HookedFuture(Waiter waiter) {
    this.waiter = waiter;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new HookedFuture<>(waiter);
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
