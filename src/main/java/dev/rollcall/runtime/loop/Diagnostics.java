package dev.rollcall.runtime.loop;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Writes log lines and metrics, in order, for the threads that stop the application's work. Writing after the stop
 * would not suffice: a timer or listener thread that blocks in the log misses the next lease expiry. Without
 * {@link #useThread}, as in virtual time, the caller writes them.
 *
 * <p>Only a stop may overtake these writes. A start callback or the completion of a future first waits for them, for a
 * limited time: 50 ms for the log, and a second for the metrics. Thread-safe.
 */
public final class Diagnostics implements Executor {
  /** How long a thread that may also have to stop work waits for a write. */
  public static final Duration BRIEF_WAIT = Duration.ofMillis(50);

  /** Bounds the memory while the log or the metrics block. The excess is dropped, except for events. */
  private static final int MAX_PENDING = 65_536;
  private static final Duration WAIT = Duration.ofSeconds(1);

  /** The unfinished writes, oldest first. */
  private final Queue<Write> pending = new ConcurrentLinkedQueue<>();
  /** The number of writes that have not begun. The size of a lock-free queue takes linear time. */
  private final AtomicInteger queued = new AtomicInteger();
  /** How often each count is due beyond that bound. */
  private final Map<String, Long> excess = new ConcurrentHashMap<>();
  private volatile @Nullable ThreadPoolExecutor writer;
  private volatile boolean isLogging = true;

  private record Write(boolean isCount, long queuedNanos) {}

  /** Writes on one thread from now on, which starts on demand and ends when it has been idle for the given time. */
  public void useThread(ThreadFactory factory, long idleSeconds) {
    // The queue takes no lock, so the timer never waits behind a virtual thread that adds a write.
    ThreadPoolExecutor single =
        new ThreadPoolExecutor(1, 1, idleSeconds, TimeUnit.SECONDS, new LinkedTransferQueue<>(), work -> {
          Thread thread = factory.newThread(work);
          // A failure of the log cannot be logged, and the application's default handler may end the process.
          thread.setUncaughtExceptionHandler((ended, failure) -> {});
          return thread;
        });
    single.allowCoreThreadTimeOut(true);
    writer = single;
  }

  /** Queues a log line. */
  @Override
  public void execute(Runnable line) {
    if (isLogging && hasRoom()) {
      enqueueWrite(false, line);
    }
  }

  /** Drops all later log lines. Those that are queued are still written. */
  public void stopLogging() {
    isLogging = false;
  }

  /** Queues a call of the metrics. */
  public void count(Runnable increment) {
    if (hasRoom()) {
      enqueueWrite(true, increment);
    }
  }

  /** Like {@link #count}, but drops nothing: in a full queue, the increments of one name share one place. */
  void countEvent(String name, Runnable increment) {
    if (hasRoom()) {
      enqueueWrite(true, increment);
    } else if (excess.merge(name, 1L, Long::sum) == 1) {
      enqueueWrite(true, () -> {
        for (long due = Objects.requireNonNull(excess.remove(name)); due > 0; due--) {
          increment.run();
        }
      });
    }
  }

  private boolean hasRoom() {
    return queued.get() < MAX_PENDING;
  }

  private void enqueueWrite(boolean isCount, Runnable write) {
    if (writer == null) {
      write.run();
      return;
    }
    pending.add(new Write(isCount, System.nanoTime()));
    queued.incrementAndGet();
    enqueue(() -> {
      queued.decrementAndGet();
      try {
        write.run();
      } finally {
        pending.poll();
      }
    });
  }

  private void enqueue(Runnable write) {
    ThreadPoolExecutor single = writer;
    if (single == null) {
      write.run();
    } else {
      single.getQueue().add(write);
      try {
        single.prestartCoreThread();
      } catch (Throwable noThread) {
        // The log may be the only sign that the process has run out of threads.
        if (single.remove(write)) {
          write.run();
        }
      }
    }
  }

  /** Returns a future that completes when all that is pending has been written. */
  public CompletableFuture<Void> flush() {
    return CompletableFuture.runAsync(() -> {}, this::enqueue);
  }

  /** Waits for the pending writes, until the oldest has been pending for a second, or a log line for 50 ms. */
  public void awaitPending() {
    awaitPending(WAIT);
  }

  /** Waits like {@link #awaitPending()}, but only for 50 ms. For threads that may also have to stop work. */
  public void awaitPendingBriefly() {
    awaitPending(BRIEF_WAIT);
  }

  /** The limit counts from the oldest write, so a blocked log costs this time once, and not once for each caller. */
  private void awaitPending(Duration limit) {
    Write oldest = pending.peek();
    if (oldest == null) {
      return;
    }
    long left = nextWait(oldest, limit);
    if (left > 0) {
      CompletableFuture<Void> written = flush();
      while (left > 0 && timesOut(written, left)) {
        left = nextWait(oldest, limit);
      }
    }
  }

  /** Returns the nanoseconds of the next wait. Even that for a count is brief, because a slow line may follow it. */
  private long nextWait(Write oldest, Duration limit) {
    Write current = pending.peek();
    return Math.min(nanosLeft(limit, oldest.queuedNanos),
        current == null || current.isCount ? BRIEF_WAIT.toNanos() : nanosLeft(BRIEF_WAIT, current.queuedNanos));
  }

  /** Waits for a {@link #flush}, for at most the given time. */
  public void awaitFlush(Duration atMost) {
    timesOut(flush(), atMost.toNanos());
  }

  private static long nanosLeft(Duration limit, long sinceNanos) {
    return limit.toNanos() - (System.nanoTime() - sinceNanos);
  }

  /** Waits for a write, and returns whether the time has run out. An interrupt also ends the wait. */
  private static boolean timesOut(CompletableFuture<Void> written, long nanos) {
    try {
      written.get(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      // The log or the metrics block, so this cannot be reported.
      return e instanceof TimeoutException;
    }
    return false;
  }

  /** Ends the thread as soon as it is idle. Later writes are still accepted, because callbacks can outlast a member. */
  public void releaseThread() {
    ThreadPoolExecutor single = writer;
    if (single != null) {
      single.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
    }
  }
}
