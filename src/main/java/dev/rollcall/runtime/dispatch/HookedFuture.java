package dev.rollcall.runtime.dispatch;

import dev.rollcall.runtime.dispatch.Replies.Waiter;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.ThreadScheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that runs a hook, and then yields to the scheduler, before a thread blocks on it or a dependent stage. */
final class HookedFuture<T> extends CompletableFuture<T> {
  private final ThreadScheduler scheduler;
  private final Waiter waiter;

  HookedFuture(ThreadScheduler scheduler, Waiter waiter) {
    this.scheduler = scheduler;
    this.waiter = waiter;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new HookedFuture<>(scheduler, waiter);
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    beforeWaiting(Long.MAX_VALUE);
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
    long left = beforeWaiting(Math.max(0, unit.toNanos(timeout)));
    return super.get(left, TimeUnit.NANOSECONDS);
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

  /** Returns the nanoseconds that remain of the timeout. */
  private long beforeWaiting(long nanos) throws InterruptedException {
    if (isDone()) {
      return nanos;
    }
    Deadline limit = new Deadline(scheduler::nanos);
    limit.in(Duration.ofNanos(nanos));
    waiter.beforeWaiting(this, nanos);
    scheduler.beforeBlocking(this, limit.left());
    return limit.left();
  }
}
