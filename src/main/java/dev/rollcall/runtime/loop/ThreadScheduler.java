package dev.rollcall.runtime.loop;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** Starts, blocks and interrupts the threads that run the application's code. */
public interface ThreadScheduler {
  /** Leaves scheduling to the JVM. */
  ThreadScheduler SYSTEM = new ThreadScheduler() {
    @Override
    public Thread start(ThreadFactory factory, Runnable work) {
      Thread thread = factory.newThread(work);
      thread.start();
      return thread;
    }

    @Override
    public void interrupt(Thread thread) {
      thread.interrupt();
    }

    @Override
    public long nanos() {
      return System.nanoTime();
    }

    @Override
    public void park(long nanos) {
      LockSupport.parkNanos(nanos);
    }

    @Override
    public void unpark(Thread thread) {
      LockSupport.unpark(thread);
    }

    @Override
    public void beforeBlocking(CompletableFuture<?> future, long nanos) {
      // The future parks the thread itself.
    }

    @Override
    public <T> T get(CompletableFuture<T> future, long nanos)
        throws InterruptedException, ExecutionException, TimeoutException {
      return future.get(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void join(CompletableFuture<?> future) {
      future.join();
    }
  };

  /** Runs the work on a new thread from the factory, and returns that thread. */
  Thread start(ThreadFactory factory, Runnable work);

  void interrupt(Thread thread);

  /**
   * Reads the monotonic clock on which waits time out. The builder's clock cannot replace it: the application may stop
   * that one, and still expects a timed {@code get} to return.
   */
  long nanos();

  /** Waits like {@link LockSupport#parkNanos(long)}. */
  void park(long nanos);

  void unpark(Thread thread);

  /**
   * Called by a future that is about to block the calling thread. A scheduler that decides which thread runs must
   * suspend it here, until the future is complete or the time has passed.
   */
  void beforeBlocking(CompletableFuture<?> future, long nanos) throws InterruptedException;

  /** Waits like {@link CompletableFuture#get(long, TimeUnit)}. */
  <T> T get(CompletableFuture<T> future, long nanos) throws InterruptedException, ExecutionException, TimeoutException;

  /** Waits until the future has completed in any way, or the time has passed. Preserves the interrupt status. */
  default void awaitUninterruptibly(CompletableFuture<?> future, Duration atMost) {
    Deadline limit = new Deadline(this::nanos);
    limit.in(atMost);
    boolean wasInterrupted = false;
    while (!future.isDone() && limit.isAhead()) {
      try {
        get(future, limit.left());
      } catch (InterruptedException e) {
        wasInterrupted = true;
      } catch (ExecutionException | TimeoutException e) {
        break;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits like {@link CompletableFuture#join()}. */
  void join(CompletableFuture<?> future);
}
