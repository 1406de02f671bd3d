package dev.rollcall.runtime.probe;

import dev.rollcall.runtime.loop.FailureLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A single-threaded event loop for channels and timers. Other threads call only {@link #post}, {@link #failure()} and
 * {@link #close()}. The loop survives all exceptions and errors, and stops only when it is closed.
 */
final class SelectorLoop implements AutoCloseable {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** The delay between recovery attempts after a failure of the loop. */
  private static final long RECOVERY_DELAY_NANOS = 500_000_000;

  private final Selector selector;
  private final LongSupplier clock;
  private final TimerQueue timers = new TimerQueue();
  private final Queue<Runnable> posted = new ConcurrentLinkedQueue<>();
  private final Thread thread;
  private final Runnable recover;
  private final FailureLog failures;
  private volatile boolean closing;
  private volatile boolean stopped;
  private volatile @Nullable Throwable failure;

  /** Handles the events of a channel. Its methods do not throw: a handler deals with the errors of its own channel. */
  interface Handler {
    /** Called when the channel is ready for a registered operation. */
    void ready();

    /** Called if {@link #ready} throws. It must close or suspend the channel, so that the loop does not spin. */
    void failed();
  }

  /**
   * @param recover restores any tasks that a failure of the loop has lost; retried on the loop's thread until it
   *     succeeds
   */
  SelectorLoop(String name, LongSupplier clock, Runnable recover, FailureLog failures) throws IOException {
    this.selector = Selector.open();
    this.clock = clock;
    this.recover = recover;
    this.failures = failures;
    this.thread = new Thread(this::run, name);
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  /**
   * Registers a channel, and closes the channel on failure. Once the loop has started, only its thread may call this.
   */
  SelectionKey register(SelectableChannel channel, int operations, Handler handler) throws IOException {
    try {
      channel.configureBlocking(false);
      return channel.register(selector, operations, handler);
    } catch (IOException e) {
      close(channel);
      throw e;
    }
  }

  /** Closes a channel. Ignores errors: data that the channel has not sent yet is no longer needed. */
  static void close(SelectableChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      // A channel counts as closed even if closing it has failed.
    }
  }

  TimerQueue timers() {
    return timers;
  }

  long now() {
    return clock.getAsLong();
  }

  /** Queues a task for the loop's thread, in FIFO order. The task is dropped if the loop has stopped. */
  void post(Runnable task) {
    if (!stopped) {
      posted.add(task);
      selector.wakeup();
    }
  }

  private void run() {
    try {
      while (!closing) {
        failure = iterate(failure);
      }
    } finally {
      stopped = true;
      release();
    }
  }

  /** Recovers from the previous failure, if any, and runs one loop iteration. Returns what was thrown, or null. */
  private @Nullable Throwable iterate(@Nullable Throwable before) {
    // Only close() stops this thread. A pending interrupt would end every wait at once.
    Thread.interrupted();
    try {
      if (before != null) {
        LockSupport.parkNanos(RECOVERY_DELAY_NANOS);
        recover.run();
      }
      iterate();
      return null;
    } catch (Throwable e) {
      failures.error("probes failed", "; all peers are probed again", e);
      return e;
    }
  }

  /** Returns the failure of the latest loop iteration; empty if it succeeded. Thread-safe. */
  Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  private void release() {
    try {
      for (SelectionKey key : selector.keys()) {
        key.channel().close();
      }
      // A closed channel keeps its port bound until the selector deregisters it, so close the selector too.
      selector.close();
    } catch (IOException e) {
      throw new UncheckedIOException("the channels of " + thread.getName() + " cannot be closed", e);
    }
  }

  private void iterate() throws IOException {
    long nanos = timers.nanosToNext(now());
    if (nanos == 0) {
      selector.selectNow(SelectorLoop::handle);
    } else {
      // Round up to the next millisecond: rounding down would spin, and a timeout of 0 would block forever.
      selector.select(SelectorLoop::handle, nanos / NANOS_PER_MILLI + 1);
    }
    for (Runnable task = posted.poll(); task != null; task = posted.poll()) {
      task.run();
    }
    timers.runDue(now());
  }

  private static void handle(SelectionKey key) {
    if (key.isValid()) {
      Handler handler = (Handler) key.attachment();
      try {
        handler.ready();
      } catch (Throwable e) {
        // Take the channel out of service, or its handler would throw again in every iteration.
        handler.failed();
        throw e;
      }
    }
  }

  /** Ends the thread, waits for it, and closes all channels. */
  @Override
  public void close() {
    closing = true;
    selector.wakeup();
    LockSupport.unpark(thread);
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
