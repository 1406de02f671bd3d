package dev.rollcall.runtime;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.channels.Selector;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * One call that must wait for other work, such as {@code close()}. Work that ends at once cannot show that the call
 * waits, so the work calls {@link #holdUp}. Thread-safe.
 *
 * <p>The work blocks for a number of the caller's polls, and not for a time. A busy machine therefore neither shortens
 * the test nor fails it.
 */
public final class Waiter {
  private final int polls;
  private final CompletableFuture<Thread> caller = new CompletableFuture<>();
  private volatile boolean hasReturned;

  /** The ways to block. A thread in {@code System.exit} joins the hooks, or waits for a monitor. */
  private enum Way {
    FUTURE(Thread.State.WAITING),
    JOIN(Thread.State.WAITING),
    TIMED(Thread.State.TIMED_WAITING),
    MONITOR(Thread.State.BLOCKED),
    IO(Thread.State.RUNNABLE);

    private final Thread.State state;

    Way(Thread.State state) {
      this.state = state;
    }
  }

  public Waiter() {
    this(3);
  }

  /** @param polls how often the caller polls during each way of blocking */
  Waiter(int polls) {
    this.polls = polls;
  }

  /** Makes the call on the current thread, which must be a platform thread. */
  public void run(Runnable call) {
    caller.complete(Thread.currentThread());
    try {
      call.run();
    } finally {
      hasReturned = true;
    }
  }

  /** Blocks the current thread in each way in turn, or until the call has returned. Ignores interrupts. */
  public void holdUp() {
    for (Way way : Way.values()) {
      try (Selector selector = Selector.open()) {
        new NotTheRuntime(way, selector).exit();
      } catch (IOException | ExecutionException | TimeoutException e) {
        throw new AssertionError(e);
      }
    }
  }

  /** Waits until the condition holds, or the call has returned. It has no timeout, because the test has one. */
  void await(BooleanSupplier condition) {
    while (!hasReturned && !condition.getAsBoolean()) {
      LockSupport.parkNanos(MILLISECONDS.toNanos(10));
    }
  }

  /** Each poll is one timed wait. */
  private long pollsSoFar() {
    ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(caller.join().threadId());
    return info == null ? 0 : info.getWaitedCount();
  }

  /** Blocks a thread in one way. The names make its stack resemble that of a thread in {@code Runtime.exit}. */
  private final class NotTheRuntime {
    private final Thread blocked = Thread.currentThread();
    private final Object monitor = new Object();
    private final CompletableFuture<Void> isLocked = new CompletableFuture<>();
    private final CompletableFuture<Void> isReleased = new CompletableFuture<>();
    private final Way way;
    private final Selector selector;

    NotTheRuntime(Way way, Selector selector) {
      this.way = way;
      this.selector = selector;
    }

    void exit() throws IOException, ExecutionException, TimeoutException {
      Thread releaser = Thread.ofPlatform().daemon().start(this::releaseAfterPolls);
      isLocked.join();
      while (!isReleased.isDone()) {
        try {
          Thread.interrupted();
          switch (way) {
            case FUTURE -> isReleased.join();
            case JOIN -> releaser.join();
            case TIMED -> isReleased.get(1, HOURS);
            case MONITOR -> {
              synchronized (monitor) {
                return;
              }
            }
            case IO -> selector.select();
          }
        } catch (InterruptedException _) {
          // A leave interrupts the jobs. This one takes long to stop.
        }
      }
    }

    private void releaseAfterPolls() {
      synchronized (monitor) {
        isLocked.complete(null);
        await(() -> blocked.getState() == way.state);
        long enough = pollsSoFar() + polls;
        await(() -> pollsSoFar() >= enough);
        isReleased.complete(null);
      }
      selector.wakeup();
    }
  }
}
