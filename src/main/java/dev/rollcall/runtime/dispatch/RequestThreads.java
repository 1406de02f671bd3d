package dev.rollcall.runtime.dispatch;

import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.MemberBasics;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.runtime.loop.ThreadScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Shares the executor of {@link Purpose#ACTORS} between the work of requests and the delivery of their results, so that
 * neither starves the other. A result does not wait behind the work of other requests, and stages that wait for further
 * requests cannot use up the threads that those need.
 *
 * <p>A stage can also wait in ways that the member cannot see, such as in {@code allOf}. So while stages occupy all
 * threads, an extra one does the work, and delivers the results that they may be waiting for. It leaves the other
 * results queued, because their stages would block it too. Thread-safe.
 */
public final class RequestThreads {
  /** The size of an application's executor, which therefore gets no extra thread. */
  static final int UNKNOWN_SIZE = Integer.MAX_VALUE;

  /** If the executor starts no task for this long, a waiting stage assumes that there is no free thread. */
  private static final Duration STALL = Duration.ofMillis(10);

  /** It is not static, because members may share an executor. */
  private final ThreadScope<Activity> current = new ThreadScope<>();
  private final MemberBasics member;
  private final ThreadScheduler scheduler;
  private final ReliableExecutor executor;
  private final ReliableExecutor extra;
  private final int size;
  private final AtomicInteger threadsInStages = new AtomicInteger();
  /** The deliveries that the extra thread may run, oldest first. */
  private final OrderedSet<Runnable> urgent = new OrderedSet<>();
  private final Queue<Runnable> work = new ConcurrentLinkedQueue<>();
  /** The executor holds this task at least once for each item of {@link #work}. */
  private final Runnable turn = this::workAndDeliver;

  private sealed interface Activity {}

  private record Working(List<Runnable> deliveries) implements Activity {}

  private record Delivering() implements Activity {}

  /** @param size the largest number of threads that {@code executor} may have */
  RequestThreads(MemberBasics member, ReliableExecutor executor, ReliableExecutor extra, int size) {
    this.member = member;
    this.scheduler = member.supervisor.scheduler();
    this.executor = executor;
    this.extra = extra;
    this.size = size;
  }

  /** Queues work, which may block on the store. */
  public void add(Runnable task) {
    work.add(task);
    executor.add(turn);
    useExtraThread();
  }

  /** Drops work that has not begun. */
  void remove(Runnable task) {
    // Take the turn first. Otherwise a thread could use it up meanwhile, and this would remove that of later work.
    if (executor.remove(turn) && !work.remove(task)) {
      executor.add(turn);
    }
  }

  boolean isRunningTask() {
    return executor.isRunningTask() || extra.isRunningTask();
  }

  boolean isCallerInTask() {
    return executor.isCallerInTask() || extra.isCallerInTask();
  }

  ReliableExecutor executor() {
    return executor;
  }

  /**
   * Runs a delivery on a free thread, or on this one after its current work, whichever comes first.
   *
   * @param delivery must do nothing when it runs again
   */
  void deliver(Runnable delivery) {
    if (current.get() instanceof Working working) {
      working.deliveries.add(delivery);
    }
    executor.add(() -> runStages(delivery));
  }

  /** Returns whether the threads are the member's own, rather than those of the application's executor. */
  boolean areOwn() {
    return size != UNKNOWN_SIZE;
  }

  /** Returns whether the calling thread runs a stage of a request. */
  boolean isInStage() {
    return current.get() instanceof Delivering;
  }

  /** Offers the extra thread the delivery that completes the future, because a stage may depend on it. */
  void expedite(CompletableFuture<?> future, Runnable delivery) {
    urgent.add(delivery);
    future.whenComplete((value, failure) -> urgent.remove(delivery));
    useExtraThread();
  }

  private void workAndDeliver() {
    runNextWork().forEach(this::runStages);
  }

  /** Runs a task that invokes stages on this request thread, which counts as occupied meanwhile. */
  void runStages(Runnable task) {
    threadsInStages.incrementAndGet();
    try {
      useExtraThread();
      runDelivery(task);
    } finally {
      threadsInStages.decrementAndGet();
    }
  }

  /** Runs a delivery on this thread, and logs what it throws. */
  void runDelivery(Runnable delivery) {
    run(new Delivering(), delivery);
  }

  /** Returns whether the executor soon starts a task beside that of the caller, which must be a request thread. */
  boolean hasAnotherFreeThread() {
    long begun = executor.tasksBegun();
    CompletableFuture<Void> probe = CompletableFuture.runAsync(() -> {}, executor::add);
    try {
      return completesWithin(probe, STALL.toNanos()) || executor.tasksBegun() != begun;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Delivers the results that stages may be waiting for, unless the executor is the application's. */
  void deliverUrgentOnExtraThread() {
    if (areOwn() && !urgent.isEmpty()) {
      extra.add(this::deliverUrgent);
    }
  }

  private boolean needsExtraThread() {
    return threadsInStages.get() >= size && !(work.isEmpty() && urgent.isEmpty());
  }

  private void useExtraThread() {
    if (needsExtraThread()) {
      extra.add(this::serveAsExtra);
    }
  }

  private void serveAsExtra() {
    while (needsExtraThread()) {
      deliverUrgent();
      runNextWork();
    }
  }

  private void deliverUrgent() {
    for (Runnable delivery : urgent.toList()) {
      urgent.remove(delivery);
      runDelivery(delivery);
    }
  }

  /** Runs the oldest queued work, if any, and returns the deliveries that it has queued. */
  private List<Runnable> runNextWork() {
    List<Runnable> deliveries = new ArrayList<>();
    Runnable task = work.poll();
    if (task != null) {
      run(new Working(deliveries), task);
    }
    return deliveries;
  }

  private void run(Activity activity, Runnable task) {
    Throwable thrown = member.supervisor.run(() -> current.run(activity, task));
    if (thrown != null) {
      member.failures.error("task failed", " executor=\"" + executor.name() + "\"", thrown);
    }
  }

  /**
   * Lets a stage on a request thread wait for another request. While no thread is free, the stage's thread does the
   * queued work itself. It delivers only the result that it waits for, because the stages of others could block it.
   * Returns at once on any other thread.
   *
   * @param ownDelivery delivers the awaited result, if there is one yet
   */
  void helpUntil(CompletableFuture<?> awaited, long nanos, Runnable ownDelivery) throws InterruptedException {
    if (!isInStage()) {
      return;
    }
    Deadline limit = new Deadline(scheduler::nanos);
    limit.in(Duration.ofNanos(nanos));
    // Unlike a dependent stage, this future does not run the hook that has called this method.
    CompletableFuture<Void> done = CompletableFuture.allOf(awaited);
    while (!awaited.isDone() && !limit.isDue()) {
      long begun = executor.tasksBegun();
      if (completesWithin(done, Math.min(STALL.toNanos(), limit.left()))) {
        return;
      }
      boolean isStalled = executor.tasksBegun() == begun;
      Runnable help = () -> {
        // Even while other threads are free, a failure may be queued behind this stage.
        runDelivery(ownDelivery);
        while (isStalled && !awaited.isDone() && !limit.isDue() && !work.isEmpty()) {
          runNextWork();
          runDelivery(ownDelivery);
        }
      };
      if (areOwn()) {
        help.run();
      } else {
        Supervisor.keepingInterrupts(help);
      }
    }
  }

  /** Waits in the future itself, so that a fork-join pool can replace the blocked thread. */
  private boolean completesWithin(CompletableFuture<?> future, long nanos) throws InterruptedException {
    try {
      scheduler.get(future, nanos);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return future.isDone();
    }
  }
}
