package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * An event loop of a simulated process. Each iteration is a task in virtual time. Unlike on a real thread, an exception
 * ends the simulation. Not thread-safe.
 */
final class VirtualLoop implements EventLoop {
  private final SimulatedProcess process;
  private final VirtualTime time;
  private final MachineClock clock;
  private final Runnable afterEnd;
  private final Queue<Runnable> requests = new ArrayDeque<>();
  private LongSupplier driver;
  private Runnable last;
  /** The thread of the iteration in progress, or null. */
  private Thread running;
  /** Identifies the scheduled iteration. Others have been replaced, and do nothing. */
  private long generation;
  private boolean isWoken;
  private boolean isEnding;
  private boolean isFinished;

  VirtualLoop(SimulatedProcess process, VirtualTime time, MachineClock clock, Runnable afterEnd) {
    this.process = process;
    this.time = time;
    this.clock = clock;
    this.afterEnd = afterEnd;
  }

  @Override
  public void start(LongSupplier toRun, Runnable atEnd) {
    driver = toRun;
    last = atEnd;
    runIn(0);
  }

  @Override
  public boolean isDead() {
    return isFinished && running == null;
  }

  @Override
  public void wake() {
    if (!isWoken && running == null && driver != null) {
      runIn(0);
    }
    isWoken = true;
  }

  @Override
  public boolean request(Runnable request) {
    if (!isFinished) {
      requests.add(request);
      wake();
    }
    return !isFinished;
  }

  @Override
  public void end() {
    isEnding = true;
    wake();
  }

  boolean isBusy() {
    return running != null;
  }

  @Override
  public boolean isCurrent() {
    return running == Thread.currentThread();
  }

  @Override
  public void awaitEnd(Duration atMost) {
    process.await(nanos -> isDead() || isCurrent(), atMost);
  }

  private void runIn(long nanos) {
    long own = ++generation;
    long due = clock.nanos() + nanos;
    time.at(clock.virtualTimeOf(due), () -> runIfDue(own, due));
  }

  private void runIfDue(long own, long due) {
    if (own != generation || process.stalls(() -> runIfDue(own, due))) {
      return;
    }
    if (clock.nanos() < due) {
      // The machine was suspended meanwhile, which stopped its clock.
      runIn(due - clock.nanos());
    } else if (!isFinished) {
      iterate();
    }
  }

  private void iterate() {
    isWoken = false;
    running = Thread.currentThread();
    process.sampleClocks();
    long wait = Deadline.NEVER;
    if (!isEnding) {
      runRequests();
      wait = driver.getAsLong();
    }
    if (isEnding) {
      isFinished = true;
      runRequests();
      last.run();
      afterEnd.run();
    }
    running = null;
    process.afterTask();
    if (isWoken || wait != Deadline.NEVER) {
      runIn(isWoken ? 0 : wait);
    }
  }

  private void runRequests() {
    for (int left = requests.size(); left > 0; left--) {
      requests.remove().run();
    }
  }
}
