package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.text.Durations;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;

/**
 * A discrete-event scheduler, whose clock jumps from one scheduled task to the next.
 *
 * <p>A task may {@linkplain #sleep sleep}, for example in a call to a slow store. Its thread then blocks, and another
 * thread continues with the next task. Runs are repeatable, because only one thread runs at a time and the queue
 * determines their order. Not safe for concurrent use by other threads.
 */
public final class VirtualTime {
  private static final ExecutorService THREADS = Executors.newCachedThreadPool(work -> {
    Thread thread = new Thread(work, "virtual-time");
    thread.setDaemon(true);
    return thread;
  });

  private final PriorityQueue<QueuedTask> queue = new PriorityQueue<>();
  private final Semaphore finished = new Semaphore(0);
  private boolean isSleepEnabled;
  private boolean maySleep;
  private Throwable failure;
  private long nowNanos;
  private long endNanos;
  private long sequence;

  /** A queue entry, which either runs an action or wakes a sleeping task. */
  private record QueuedTask(long atNanos, long number, Runnable action, Semaphore sleeper)
      implements Comparable<QueuedTask> {
    @Override
    public int compareTo(QueuedTask other) {
      return atNanos != other.atNanos ? Long.compare(atNanos, other.atNanos) : Long.compare(number, other.number);
    }
  }

  /** Returns the nanoseconds since the start of the simulation. */
  public long nowNanos() {
    return nowNanos;
  }

  public Duration now() {
    return Duration.ofNanos(nowNanos);
  }

  /** Formats a time as minutes and seconds. */
  public static String clock(Duration at) {
    return String.format(Locale.ROOT, "%02d:%02d", at.toMinutes(), at.toSecondsPart());
  }

  /** Formats a time in seconds with two decimals, as in timelines. */
  public static String seconds(Duration time) {
    return BigDecimal.valueOf(time.toNanos(), 9).setScale(2, RoundingMode.HALF_UP).toPlainString();
  }

  /** Schedules an action. If its time has passed, it runs after the tasks that are already due. */
  public void at(long atNanos, Runnable action) {
    queue.add(new QueuedTask(Math.max(atNanos, nowNanos), sequence++, action, null));
  }

  /**
   * Schedules a task for now, on a new thread. Other tasks share pooled threads in no repeatable way, so code that
   * remembers or interrupts its thread needs this.
   */
  Thread start(ThreadFactory factory, Runnable task) {
    if (!isSleepEnabled) {
      throw new IllegalStateException("call allowSleep before a task starts a thread");
    }
    Semaphore turn = new Semaphore(0);
    Thread thread = factory.newThread(() -> {
      turn.acquireUninterruptibly();
      try {
        task.run();
        THREADS.execute(this::runQueue);
      } catch (Throwable e) {
        failure = e;
        finished.release();
      }
    });
    thread.setDaemon(true);
    thread.start();
    wake(turn, nowNanos);
    return thread;
  }

  /** Allows tasks to sleep in all later calls of {@link #pass}. This adds a few microseconds per call. */
  public void allowSleep() {
    isSleepEnabled = true;
  }

  /** Blocks the calling task for the given virtual time while others run. Only scheduled tasks may call this. */
  public void sleep(long nanos) {
    long atNanos = Math.max(nowNanos, nowNanos + nanos);
    if (maySleep && atNanos <= endNanos && (queue.isEmpty() || atNanos < queue.peek().atNanos)) {
      // No other task is due before the caller wakes up.
      nowNanos = atNanos;
      sequence++;
      return;
    }
    Semaphore self = new Semaphore(0);
    wake(self, atNanos);
    sleep(self);
  }

  /** Blocks the calling task until another one calls {@link #wake} with the same semaphore. */
  public void sleep(Semaphore self) {
    if (!maySleep) {
      throw new IllegalStateException("only a scheduled task may sleep, and only if allowSleep was called before pass");
    }
    // Avoid a new thread if the next queue entry only wakes a sleeping task. That task is often the caller.
    if (!queue.isEmpty() && queue.peek().sleeper != null && queue.peek().atNanos <= endNanos) {
      runDueTasks();
    } else {
      THREADS.execute(this::runQueue);
    }
    self.acquireUninterruptibly();
  }

  public void wake(Semaphore sleeper, long atNanos) {
    queue.add(new QueuedTask(Math.max(atNanos, nowNanos), sequence++, null, sleeper));
  }

  /** Advances the clock and runs all due tasks. A task that is still asleep at the end resumes in a later call. */
  public void pass(Duration time) {
    endNanos = nowNanos + time.toNanos();
    if (isSleepEnabled) {
      maySleep = true;
      THREADS.execute(this::runQueue);
      finished.acquireUninterruptibly();
      maySleep = false;
      if (failure != null) {
        throw new IllegalStateException("a scheduled task failed at " + Durations.text(now()), failure);
      }
    } else {
      runDueTasks();
    }
    nowNanos = endNanos;
  }

  /** Ends the current {@link #pass} early, after the tasks of this instant. */
  public void stop() {
    endNanos = nowNanos;
  }

  /** Ends the current {@link #pass} with a failure. Never returns, because the caller may be in an endless loop. */
  public void abort(RuntimeException reason) {
    failure = reason;
    finished.release();
    new Semaphore(0).acquireUninterruptibly();
  }

  private void runQueue() {
    try {
      if (!runDueTasks()) {
        return;
      }
    } catch (Throwable e) {
      failure = e;
    }
    finished.release();
  }

  /** Runs due tasks. Returns false as soon as it wakes a sleeping task; that task's thread takes over the queue. */
  private boolean runDueTasks() {
    while (!queue.isEmpty() && queue.peek().atNanos <= endNanos) {
      QueuedTask next = queue.remove();
      nowNanos = next.atNanos;
      if (next.sleeper != null) {
        next.sleeper.release();
        return false;
      }
      next.action.run();
    }
    return true;
  }
}
