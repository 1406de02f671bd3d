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
 * Runs the tasks of all members on one thread in virtual time. The {@link Chooser} decides what happens next. To
 * simulate preemption, other tasks may run while a task calls the store or the application. Overlapping tasks are
 * therefore always nested: the last to start finishes first. Not thread-safe.
 */
final class Scheduler {
  /**
   * How long exploration continues after a choice, in virtual time. Timers that fire in this period are interleaved
   * too. The period covers the longest retry backoff.
   */
  private static final Duration HORIZON = Duration.ofMillis(1100);
  /** The virtual duration of one loop iteration, so that time advances even if a loop never waits. */
  private static final long TICK_NANOS = 1_000;
  /** The maximum number of choice points in a run, which bounds its length and stack depth. */
  private static final int MAX_POINTS = 2_000;

  private final Chooser chooser;
  private final Consumer<Supplier<String>> log;
  private final Runnable onChange;
  private final List<Task> queue = new ArrayList<>();
  private final List<Loop> loops = new ArrayList<>();
  private final List<Option> calls = new ArrayList<>();
  private final List<Option> delays = new ArrayList<>();
  private long nanos;
  private long horizonNanos;
  private boolean isChoosing;
  private int points;

  /** An application call or delay that the chooser can select, with its text for the log. */
  record Option(String text, Runnable action) {}

  /** A unit of work on the named executor or loop of a node. */
  record Task(NodeId node, String thread, Runnable action) {}

  /** A simulated event loop. Each iteration returns a delay. The loop runs again after that delay, or when woken. */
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

  /** Creates a scheduler that calls {@code onChange} whenever the store, a member or the clock may have changed. */
  Scheduler(Chooser chooser, Consumer<Supplier<String>> log, Runnable onChange) {
    this.chooser = chooser;
    this.log = log;
    this.onChange = onChange;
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

  /** Adds an application call to the options of every choice point. */
  void offerCall(String text, Runnable call) {
    calls.add(new Option(text, call));
  }

  /** Offers a delay at every choice point. If the delay is chosen, time advances while the matching tasks stall. */
  void offerDelay(String text, Duration time, Predicate<Task> isStalled) {
    delays.add(new Option(text, () -> pass(time, isStalled)));
  }

  /** Follows the chooser's decisions until no task is pending and the chooser selects no more application calls. */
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
   * Inserts a choice point into the running task, at which other tasks may run or a fault may be injected.
   *
   * @param faults descriptions of the faults that are possible here
   * @return the index of the chosen fault, or -1 for no fault
   */
  int interleave(NodeId node, String where, List<String> faults) {
    while (isChoosing) {
      onChange.run();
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
    return ++points > MAX_POINTS ? 0
        : chooser.choose(new Point(kind, calls.size(), delays.size(), faults.size() + tasks.size()));
  }

  private void take(int option, String when, List<Task> tasks) {
    int delay = option - 1 - calls.size();
    if (delay < delays.size()) {
      Option chosen = delay < 0 ? calls.get(option - 1) : delays.get(delay);
      log.accept(() -> "* " + when + chosen.text);
      chosen.action.run();
      onChange.run();
    } else {
      Task task = tasks.get(delay - delays.size());
      log.accept(() -> "* " + when + "the " + task.thread + " of " + task.node + " runs first");
      run(task);
    }
    horizonNanos = nanos + HORIZON.toNanos();
  }

  /** Returns the tasks that can run next: each executor's oldest task, and each event loop that is due. */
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
    onChange.run();
  }

  private void advanceTo(long next) {
    nanos = Math.max(nanos, next);
    onChange.run();
  }

  /** Advances time without choice points. All tasks run in the default order, except those that are stalled. */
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
