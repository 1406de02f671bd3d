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
 * One thread that waits for many channels and for timers. Everything runs on this thread, except {@link #post} and
 * {@link #close}, which other threads call. No exception or error ends the thread; only {@link #close} does.
 */
final class SelectorLoop implements AutoCloseable {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** The pause between two tries to continue after a failure. */
  private static final long AFTER_FAILURE_NANOS = 500_000_000;

  private final Selector selector;
  private final LongSupplier clock;
  private final TimerQueue timers = new TimerQueue();
  private final Queue<Runnable> posted = new ConcurrentLinkedQueue<>();
  private final Thread thread;
  private final Runnable recover;
  private final FailureLog failures;
  private volatile boolean closing;
  private volatile boolean over;
  private volatile @Nullable Throwable failure;

  /** Handles the events of a channel. Its methods do not throw: a handler deals with the errors of its own channel. */
  interface Handler {
    /** The channel is ready for the operation. */
    void ready();

    /** {@link #ready} threw after all. The channel must stop being ready, or not become ready again too soon. */
    void failed();
  }

  /** @param recover called on the loop's thread after a failure, until it succeeds, because tasks may have been lost */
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
   * Registers a channel. Call it before the start, or on the loop's thread. Closes a channel that cannot be registered.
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
      if (channel.isOpen()) {
        throw new UncheckedIOException("a channel cannot be closed", e);
      }
    }
  }

  TimerQueue timers() {
    return timers;
  }

  long now() {
    return clock.getAsLong();
  }

  /** Runs the task on the loop's thread soon, in the order of calls; never, if the thread has ended. */
  void post(Runnable task) {
    if (!over) {
      posted.add(task);
      selector.wakeup();
    }
  }

  private void run() {
    try {
      while (!closing) {
        failure = turn(failure);
      }
    } finally {
      over = true;
      release();
    }
  }

  /**
   * Runs one turn of the loop.
   *
   * @param before the failure of the previous turn; null if it had none
   * @return the failure of this turn; null if it had none
   */
  private @Nullable Throwable turn(@Nullable Throwable before) {
    try {
      if (before != null) {
        LockSupport.parkNanos(AFTER_FAILURE_NANOS);
        recover.run();
      }
      turn();
      return null;
    } catch (Throwable e) {
      failures.error("probes failed", "; all peers are probed again", e);
      return e;
    }
  }

  /** Returns the latest failure, unless a turn has succeeded since. Thread-safe. */
  Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  private void release() {
    try {
      for (SelectionKey key : selector.keys()) {
        key.channel().close();
      }
      // Channels keep their ports until their selector releases them.
      selector.close();
    } catch (IOException e) {
      throw new UncheckedIOException("the channels of " + thread.getName() + " cannot be closed", e);
    }
  }

  private void turn() throws IOException {
    long nanos = timers.nanosToNext(now());
    if (nanos == 0) {
      selector.selectNow(SelectorLoop::handle);
    } else {
      // Rounded up to the next millisecond, so that the loop does not spin. 0 would wait forever, as Long.MAX_VALUE
      // does.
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
        // Otherwise the channel would be ready, and throw, at each turn.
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
