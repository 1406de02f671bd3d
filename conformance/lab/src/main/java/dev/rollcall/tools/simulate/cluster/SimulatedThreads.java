package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.runtime.dispatch.TaskQueue;
import dev.rollcall.runtime.loop.ThreadScheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The threads of one simulated process, which block in virtual time. Timeouts follow the machine's monotonic clock, and
 * no thread proceeds while the process is paused. Only one thread of a simulation runs at a time.
 */
public final class SimulatedThreads implements ThreadScheduler {
  /** A timeout of at least this length never expires. Adding it to a clock could overflow. */
  private static final long FOREVER_NANOS = Duration.ofDays(3650).toNanos();

  private final SimulatedProcess process;
  private final VirtualTime time;
  private final MachineClock clock;
  private final Map<Thread, Semaphore> parked = new HashMap<>();
  private final Set<Thread> applicationThreads = new HashSet<>();

  SimulatedThreads(SimulatedProcess process, VirtualTime time, MachineClock clock) {
    this.process = process;
    this.time = time;
    this.clock = clock;
  }

  /** Returns the equivalent of a single-thread executor, whose tasks run in order on the given threads. */
  public static Executor oneAtATime(Executor threads) {
    TaskQueue queue = new TaskQueue(1);
    return task -> queue.add(task, threads).run();
  }

  /** Starts a thread of the application. An exception in it ends the simulation. */
  public Thread start(String name, Runnable work) {
    Thread thread = start(task -> new Thread(task, name), work);
    applicationThreads.add(thread);
    return thread;
  }

  /** Returns whether the application has started the calling thread, so that it runs no task of the member. */
  boolean isApplicationThread() {
    return applicationThreads.contains(Thread.currentThread());
  }

  @Override
  public Thread start(ThreadFactory factory, Runnable work) {
    return time.start(factory, () -> {
      process.store().awaitResumption();
      work.run();
      process.afterTask();
    });
  }

  @Override
  public void interrupt(Thread thread) {
    thread.interrupt();
    unpark(thread);
  }

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public void park(long nanos) {
    if (!Thread.currentThread().isInterrupted()) {
      suspend(new CompletableFuture<>(), nanos);
    }
  }

  /** Leaves no permit, because no other thread runs between the test of a condition and {@link #park}. */
  @Override
  public void unpark(Thread thread) {
    wake(thread, parked.get(thread));
  }

  /** Waits like {@link Thread#sleep(long)}. */
  public void sleep(Duration duration) throws InterruptedException {
    await(new CompletableFuture<>(), TimeUnit.NANOSECONDS.convert(duration));
  }

  @Override
  public void beforeBlocking(CompletableFuture<?> future, long nanos) throws InterruptedException {
    await(future, nanos);
  }

  @Override
  public <T> T get(CompletableFuture<T> future, long nanos)
      throws InterruptedException, ExecutionException, TimeoutException {
    await(future, nanos);
    if (!future.isDone()) {
      throw new TimeoutException();
    }
    return future.get();
  }

  @Override
  public void join(CompletableFuture<?> future) {
    while (!future.isDone()) {
      suspend(future, FOREVER_NANOS);
    }
    future.join();
  }

  private void await(CompletableFuture<?> future, long nanos) throws InterruptedException {
    long began = clock.nanos();
    while (!future.isDone()) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      long waited = clock.nanos() - began;
      if (waited >= nanos) {
        return;
      }
      suspend(future, nanos - waited);
    }
  }

  /** Blocks until the future completes, the thread is interrupted or the time has passed. May return earlier. */
  private void suspend(CompletableFuture<?> future, long nanos) {
    Thread thread = Thread.currentThread();
    Semaphore turn = new Semaphore(0);
    parked.put(thread, turn);
    future.whenComplete((value, failure) -> wake(thread, turn));
    if (nanos < FOREVER_NANOS) {
      time.at(clock.virtualTimeOf(clock.nanos() + nanos), () -> wake(thread, turn));
    }
    time.sleep(turn);
    process.store().awaitResumption();
  }

  private void wake(Thread thread, Semaphore turn) {
    if (parked.remove(thread, turn)) {
      time.wake(turn, time.nowNanos());
    }
  }
}
