package dev.rollcall.runtime.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes log lines and metrics, in order, for the threads that stop the application's work. Writing after the stop
 * would not suffice: a timer or listener thread that blocks in the log misses the next lease expiry. Without
 * {@link #useThread}, as in virtual time, the caller writes them. Thread-safe.
 */
public final class Diagnostics implements Executor {
  /** Bounds the memory while the log or the metrics block. The excess is dropped. */
  private static final int MAX_PENDING = 65_536;

  private volatile @Nullable ThreadPoolExecutor writer;

  /** Writes on one thread from now on, which starts on demand and ends when it has been idle for the given time. */
  public void useThread(ThreadFactory factory, long idleSeconds) {
    ThreadPoolExecutor single =
        new ThreadPoolExecutor(1, 1, idleSeconds, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MAX_PENDING), work -> {
          Thread thread = factory.newThread(work);
          // A failure of the log cannot be logged, and the application's default handler may end the process.
          thread.setUncaughtExceptionHandler((ended, failure) -> {});
          return thread;
        });
    single.allowCoreThreadTimeOut(true);
    writer = single;
  }

  @Override
  public void execute(Runnable write) {
    ThreadPoolExecutor single = writer;
    if (single == null) {
      write.run();
    } else if (single.getQueue().offer(write)) {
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

  /** Returns a future that completes when all that is pending has been written, or never if the queue is full. */
  public CompletableFuture<Void> flush() {
    return CompletableFuture.runAsync(() -> {}, this);
  }

  /** Ends the thread as soon as it is idle. Later writes are still accepted, because callbacks can outlast a member. */
  public void releaseThread() {
    ThreadPoolExecutor single = writer;
    if (single != null) {
      single.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
    }
  }
}
