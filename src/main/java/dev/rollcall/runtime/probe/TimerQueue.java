package dev.rollcall.runtime.probe;

import java.util.TreeSet;

/** A queue of tasks ordered by their deadlines on a monotonic clock. Not thread-safe. */
final class TimerQueue {
  private final TreeSet<ScheduledTask> tasks = new TreeSet<>();
  private long added;

  /** A task that runs once, at or after its deadline. */
  static final class ScheduledTask implements Comparable<ScheduledTask> {
    private final long atNanos;
    private final long number;
    private final Runnable task;

    private ScheduledTask(long atNanos, long number, Runnable task) {
      this.atNanos = atNanos;
      this.number = number;
      this.task = task;
    }

    /** Orders deadlines by their difference, because a monotonic clock may overflow. */
    @Override
    public int compareTo(ScheduledTask other) {
      long difference = atNanos - other.atNanos;
      return difference != 0 ? Long.signum(difference) : Long.compare(number, other.number);
    }
  }

  /** Schedules a task at the given clock reading, and returns a handle for {@link #cancel}. */
  ScheduledTask at(long nanos, Runnable task) {
    ScheduledTask due = new ScheduledTask(nanos, added++, task);
    tasks.add(due);
    return due;
  }

  void cancel(ScheduledTask due) {
    tasks.remove(due);
  }

  /** Returns the nanoseconds until the next deadline: 0 if a task is due, {@link Long#MAX_VALUE} if there is none. */
  long nanosToNext(long now) {
    return tasks.isEmpty() ? Long.MAX_VALUE : Math.max(0, tasks.first().atNanos - now);
  }

  /** Runs the due tasks in order. Tasks scheduled during this call wait for the next call, even if they are due. */
  void runDue(long now) {
    long before = added;
    while (!tasks.isEmpty() && tasks.first().atNanos - now <= 0 && tasks.first().number < before) {
      tasks.pollFirst().task.run();
    }
  }
}
