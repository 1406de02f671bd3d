package dev.rollcall.runtime.probe;

import java.util.TreeSet;

/** A queue of tasks ordered by their deadlines on a monotonic clock. Not thread-safe. */
final class TimerQueue {
  private final TreeSet<Due> dues = new TreeSet<>();
  private long added;

  /** A task that runs once, at or after its deadline. */
  static final class Due implements Comparable<Due> {
    private final long atNanos;
    private final long number;
    private final Runnable task;

    private Due(long atNanos, long number, Runnable task) {
      this.atNanos = atNanos;
      this.number = number;
      this.task = task;
    }

    /** Orders deadlines by their difference, because a monotonic clock may overflow. */
    @Override
    public int compareTo(Due other) {
      long difference = atNanos - other.atNanos;
      return difference != 0 ? Long.signum(difference) : Long.compare(number, other.number);
    }
  }

  /** Schedules a task at the given clock reading, and returns a handle for {@link #cancel}. */
  Due at(long nanos, Runnable task) {
    Due due = new Due(nanos, added++, task);
    dues.add(due);
    return due;
  }

  void cancel(Due due) {
    dues.remove(due);
  }

  /** Returns the nanoseconds until the next deadline: 0 if a task is due, {@link Long#MAX_VALUE} if there is none. */
  long nanosToNext(long now) {
    return dues.isEmpty() ? Long.MAX_VALUE : Math.max(0, dues.first().atNanos - now);
  }

  /** Runs the due tasks in order. Tasks scheduled during this call wait for the next call, even if they are due. */
  void runDue(long now) {
    long before = added;
    while (!dues.isEmpty() && dues.first().atNanos - now <= 0 && dues.first().number < before) {
      dues.pollFirst().task.run();
    }
  }
}
