package dev.rollcall.runtime.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Starts, blocks and interrupts the threads of leader jobs and of lock callers. */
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
    public <T> T get(CompletableFuture<T> future) throws InterruptedException, ExecutionException {
      return future.get();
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

  /** Waits like {@link CompletableFuture#get()}. */
  <T> T get(CompletableFuture<T> future) throws InterruptedException, ExecutionException;

  /** Waits like {@link CompletableFuture#get(long, TimeUnit)}. */
  <T> T get(CompletableFuture<T> future, long nanos) throws InterruptedException, ExecutionException, TimeoutException;

  /** Waits like {@link CompletableFuture#join()}. */
  void join(CompletableFuture<?> future);
}
