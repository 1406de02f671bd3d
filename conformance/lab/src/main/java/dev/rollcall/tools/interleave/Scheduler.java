package dev.rollcall.tools.interleave;

import dev.rollcall.NodeId;
import dev.rollcall.tools.interleave.Chooser.Point;
import dev.rollcall.tools.interleave.Chooser.Point.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The tasks of all members and their clock, on one thread. At each point it asks the {@link Chooser} what happens next.
 * A task that calls the store or the application is interrupted by running other things inside that call. So of two
 * tasks that overlap, the later one ends first. Not thread-safe.
 */
final class Scheduler {
  /** For how long after a choice the timers still belong to the explored part of a run: the longest backoff. */
  private static final Duration HORIZON = Duration.ofMillis(1100);
  /** Each run of a loop takes this long, so that a loop that asks to run at once cannot stop the clock. */
  private static final long TICK_NANOS = 1_000;
  /** Bounds the stack, and the length of a run whose choices keep it busy. */
  private static final int MOST_POINTS = 2_000;

  private final Chooser chooser;
  private final Consumer<Supplier<String>> log;
  private final Runnable look;
  private final List<Task> queue = new ArrayList<>();
  private final List<Loop> loops = new ArrayList<>();
  private final List<Option> calls = new ArrayList<>();
  private final List<Option> delays = new ArrayList<>();
  private long nanos;
  private long horizonNanos;
  private boolean isChoosing;
  private int points;

  /** Something that can be chosen. */
  record Option(String text, Runnable action) {}

  /** @param thread the executor or loop that it belongs to */
  record Task(NodeId node, String thread, Runnable action) {}

  /** A thread that runs when it is woken, or at the time that it last named. */
  final class Loop {
    private final Task task;
    private long dueNanos = Long.MAX_VALUE;
    private boolean isRunning;

    private Loop(NodeId node, String thread, LongSupplier run) {
      this.task = new Task(node, thread, () -> {
        isRunning = true;
        dueNanos = Long.MAX_VALUE;
        nanos += TICK_NANOS;
        long wait = run.getAsLong();
        isRunning = false;
        dueNanos = Math.min(dueNanos, wait == Long.MAX_VALUE ? wait : nanos + wait);
      });
    }

    void wake() {
      dueNanos = Math.min(dueNanos, nanos);
    }

    boolean isRunning() {
      return isRunning;
    }
  }

  /** @param look is called whenever the store, a member or the clock may have changed */
  Scheduler(Chooser chooser, Consumer<Supplier<String>> log, Runnable look) {
    this.chooser = chooser;
    this.log = log;
    this.look = look;
  }

  long nanos() {
    return nanos;
  }

  Executor executor(NodeId node, String thread) {
    return action -> queue.add(new Task(node, thread, action));
  }

  Loop loop(NodeId node, String thread, LongSupplier run) {
    Loop loop = new Loop(node, thread, run);
    loops.add(loop);
    return loop;
  }

  /** Offers a call of the application at each point. */
  void offerCall(String text, Runnable call) {
    calls.add(new Option(text, call));
  }

  /** Offers at each point that time passes, while some tasks do not run. */
  void offerDelay(String text, Duration time, Predicate<Task> isStalled) {
    delays.add(new Option(text, () -> pass(time, isStalled)));
  }

  /** Follows the chooser until nothing is left to do and it makes no more calls. */
  void explore() {
    isChoosing = true;
    horizonNanos = nanos;
    while (true) {
      List<Task> ready = ready(task -> false);
      long dueNanos = nextDue(task -> false);
      boolean isIdle = ready.isEmpty() && dueNanos > horizonNanos;
      List<Task> others = ready.isEmpty() ? ready : ready.subList(1, ready.size());
      int option = choose(isIdle ? Kind.IDLE : Kind.BUSY, List.of(), others);
      if (option > 0) {
        take(option, "", others);
      } else if (isIdle) {
        isChoosing = false;
        return;
      } else if (ready.isEmpty()) {
        advanceTo(dueNanos);
      } else {
        run(ready.get(0));
      }
    }
  }

  /**
   * Lets other things happen in the middle of a task.
   *
   * @param faults what may happen to the task here, for the log
   * @return the index of the fault; -1 if the task goes on without one
   */
  int interleave(NodeId node, String where, List<String> faults) {
    while (isChoosing) {
      look.run();
      List<Task> ready = ready(task -> false);
      int option = choose(Kind.BUSY, faults, ready);
      int fault = option - 1 - calls.size() - delays.size();
      if (option == 0) {
        break;
      } else if (fault >= 0 && fault < faults.size()) {
        log.accept(() -> "* the " + where + " of " + node + " " + faults.get(fault));
        horizonNanos = nanos + HORIZON.toNanos();
        return fault;
      }
      take(fault < 0 ? option : option - faults.size(), "during the " + where + " of " + node + ": ", ready);
    }
    return -1;
  }

  private int choose(Kind kind, List<String> faults, List<Task> tasks) {
    return ++points > MOST_POINTS ? 0
        : chooser.choose(new Point(kind, calls.size(), delays.size(), faults.size() + tasks.size()));
  }

  private void take(int option, String when, List<Task> tasks) {
    int delay = option - 1 - calls.size();
    if (delay < delays.size()) {
      Option chosen = delay < 0 ? calls.get(option - 1) : delays.get(delay);
      log.accept(() -> "* " + when + chosen.text);
      chosen.action.run();
      look.run();
    } else {
      Task task = tasks.get(delay - delays.size());
      log.accept(() -> "* " + when + "the " + task.thread + " of " + task.node + " runs first");
      run(task);
    }
    horizonNanos = nanos + HORIZON.toNanos();
  }

  /** Returns the oldest task of each executor, and the loops that are due. A member's executor drains its own queue. */
  private List<Task> ready(Predicate<Task> isStalled) {
    List<Task> ready = new ArrayList<>();
    for (Task task : queue) {
      if (!isStalled.test(task)
          && ready.stream().noneMatch(other -> other.node.equals(task.node) && other.thread.equals(task.thread))) {
        ready.add(task);
      }
    }
    for (Loop loop : loops) {
      if (!loop.isRunning && loop.dueNanos <= nanos && !isStalled.test(loop.task)) {
        ready.add(loop.task);
      }
    }
    return ready;
  }

  private long nextDue(Predicate<Task> isStalled) {
    return loops.stream().filter(loop -> !loop.isRunning && !isStalled.test(loop.task))
        .mapToLong(loop -> loop.dueNanos).min().orElse(Long.MAX_VALUE);
  }

  private void run(Task task) {
    queue.remove(task);
    task.action.run();
    look.run();
  }

  private void advanceTo(long next) {
    nanos = Math.max(nanos, next);
    look.run();
  }

  /** Lets time pass without choices. All tasks run in the default order, except those that are stalled. */
  void pass(Duration time, Predicate<Task> isStalled) {
    boolean wasChoosing = isChoosing;
    isChoosing = false;
    long endNanos = nanos + time.toNanos();
    while (nanos < endNanos) {
      List<Task> ready = ready(isStalled);
      if (ready.isEmpty()) {
        advanceTo(Math.min(endNanos, nextDue(isStalled)));
      } else {
        run(ready.get(0));
      }
    }
    isChoosing = wasChoosing;
  }
}
