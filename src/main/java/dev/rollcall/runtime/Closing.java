package dev.rollcall.runtime;

import dev.rollcall.ClusterMember;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.runtime.dispatch.Reply;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.runtime.loop.Diagnostics;
import dev.rollcall.runtime.loop.EventLoop;
import dev.rollcall.runtime.loop.MemberBasics;
import dev.rollcall.runtime.loop.ThreadScheduler;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a member from any thread: leaves the cluster, and then stops the member. Thread-safe.
 *
 * <p>A leave waits for the application's work, so each caller asks which work it cannot wait for. That is the work of
 * the threads in {@link #close}, including its own, and of those in {@code System.exit}, which never return. It waits
 * for all other work, and then:
 * <ul>
 *   <li>gives up its locks, which that work may have needed;
 *   <li>returns if it is a callback or job, and lets the leave end in the background;
 *   <li>otherwise waits until the leave has ended, or only exiting threads hold it up.
 * </ul>
 */
final class Closing {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);
  /** Conditions are polled, because nothing announces that a thread has entered {@code System.exit}. */
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Assembly assembly;
  private final NodeContext context;
  private final MemberDriver driver;
  private final Function<Consumer<Reply<Void>>, CompletableFuture<Void>> ask;
  private final RunningWork work;
  private final EventLoop loop;
  private final Diagnostics diagnostics;
  private final ThreadScheduler scheduler;
  private final Set<Thread> callers = ConcurrentHashMap.newKeySet();
  /** Counts how often a caller has found that only the work of callers remains. That releases all of them at once. */
  private final AtomicInteger releases = new AtomicInteger();
  private final AtomicBoolean continuesInBackground = new AtomicBoolean();
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /** @param ask makes a request on the member's thread, and returns the future of its answer */
  Closing(Assembly assembly, MemberDriver driver, Function<Consumer<Reply<Void>>, CompletableFuture<Void>> ask) {
    this.ask = ask;
    this.assembly = assembly;
    this.context = assembly.context();
    this.driver = driver;
    this.work = driver.work();
    this.loop = assembly.platform().loop();
    this.diagnostics = assembly.platform().supervisor().diagnostics;
    this.scheduler = assembly.platform().supervisor().scheduler();
  }

  /** @param leave requests a leave, or joins the one that is in progress */
  void close(Supplier<CompletableFuture<Void>> leave) {
    Duration atMost = assembly.leaveOnClose().orElseGet(this::defaultLeaveTimeout);
    if (atMost.isZero() || driver.isClosed() || loop.isDead() || !driver.lease().isLive(context.reading())) {
      stop();
      return;
    }
    Leave call = new Leave(leave.get(), atMost);
    callers.add(Thread.currentThread());
    try {
      call.awaitOnCaller();
    } finally {
      callers.remove(Thread.currentThread());
    }
    if (call.isOver) {
      call.finish();
      return;
    }
    work.stopAnnouncingTerms();
    if (!continuesInBackground.getAndSet(true)) {
      assembly.platform().closer().execute(call::finish);
    }
  }

  /** Returns the time for the drain and the leave's transactions. */
  private Duration defaultLeaveTimeout() {
    // The conversion saturates, so the sum cannot overflow.
    return context.config().leaseDuration().dividedBy(2)
        .plusNanos(TimeUnit.NANOSECONDS.convert(assembly.settings().drainTimeout()));
  }

  /** One call's wait for the leave. One thread at a time uses it. */
  private final class Leave {
    private final CompletableFuture<Void> left;
    private final long beganNanos = scheduler.nanos();
    private final Deadline limit = new Deadline(scheduler::nanos);
    /** When the caller returns, although the leave is not over. Unset if it may wait for the whole leave. */
    private final Deadline patience = new Deadline(scheduler::nanos);
    /** Whether the leave has completed, or further waiting is useless. */
    private boolean isOver;

    Leave(CompletableFuture<Void> left, Duration atMost) {
      this.left = left;
      limit.in(atMost);
    }

    void awaitOnCaller() {
      if (work.isCallerInLoop()) {
        return; // Every part of the leave needs this thread.
      }
      if (work.isCallerInTask()) {
        // The other work may need this thread, or a monitor that it holds. The member cannot see that.
        patience.in(context.config().leaseDuration());
      }
      Thread caller = Thread.currentThread();
      if (work.runsOn(caller) && awaitOtherWork()) {
        work.releaseLocksOf(caller);
      }
      if (work.runsOn(caller)) {
        finishEarly();
      } else {
        awaitEnd();
      }
    }

    private boolean awaitOtherWork() {
      int before = releases.get();
      return await(() -> {
        if (work.isLeaving() && work.isOnlyOn(work.threads(each -> callers.contains(each) || JvmExit.blocks(each)))) {
          releases.incrementAndGet();
        }
        return releases.get() != before;
      }) && awaitHandover();
    }

    private void awaitEnd() {
      if (await(this::awaitsOnlyExit) && awaitHandover()) {
        finishEarly();
        isOver = true;
      }
    }

    private boolean awaitsOnlyExit() {
      Set<Thread> exiting = work.threads(JvmExit::blocks);
      return !exiting.isEmpty() && work.isLeaving() && work.isOnlyOn(exiting);
    }

    private boolean awaitHandover() {
      return await(ask.apply(driver::whenHandedOver)::isDone);
    }

    /**
     * Resigns and runs the drain hook ahead of the remaining work, because the process may end before that work does.
     * Both need the listener's thread.
     */
    private void finishEarly() {
      if (!isOver && !patience.isDue() && !isListenerBlocked()) {
        CompletableFuture<Void> finished = ask.apply(driver::finishLeaveEarly);
        await(() -> finished.isDone() || isListenerBlocked());
      }
    }

    /**
     * Waits for a condition, and returns false if the leave is over or the caller's patience has run out first.
     *
     * <p>It waits until the lease ends, and again for each renewal. Without a lease, the work has stopped and cannot be
     * handed over. Testing for a renewal instead of an expiry also ends the wait if the application has stopped the
     * clocks.
     */
    private boolean await(BooleanSupplier condition) {
      Lease awaited = Lease.NONE;
      while (!isOver && !patience.isDue()) {
        Lease lease = driver.lease();
        isOver = hasEnded() || limit.isDue() || lease.equals(awaited);
        long nanos = Math.min(lease.leftNanos(context.reading()), Math.min(limit.left(), patience.left()));
        if (!isOver && poll(left, () -> condition.getAsBoolean() || hasEnded(), Duration.ofNanos(nanos))
            && !hasEnded()) {
          return true;
        }
        awaited = lease;
      }
      return false;
    }

    /** A closed store ends the leave. A callback or job may close it as soon as its own call has returned. */
    private boolean hasEnded() {
      return left.isDone() || driver.isStoreClosed();
    }

    void finish() {
      patience.off();
      awaitEnd();
      // The node may have left although the future is incomplete, because a blocked listener delays the future.
      if (!left.isDone() && driver.state() != NodeState.LEFT && !hasWarned.getAndSet(true)) {
        Duration waited = Duration.ofNanos(scheduler.nanos() - beganNanos);
        diagnostics.execute(() -> LOG.warn(
            "not left {} after={}; closing anyway, so peers will mark the node as failed",
            MemberBasics.logId(context.keys(), context.self()), waited));
      }
      stop();
    }
  }

  /** Stops the member without leaving. Each wait takes at most a step timeout. */
  void stop() {
    Duration atMost = context.config().stepTimeout();
    if (!driver.isClosed()) {
      CompletableFuture<Void> withdrawn = driver.closeElections();
      poll(CompletableFuture.allOf(withdrawn, driver.whenElectionsReleased()),
          () -> (withdrawn.isDone() && work.areElectionsOnlyOn(blockedThreads())) || awaitsOnlyClosedStore(), atMost);
    }
    driver.claimNothing();
    loop.end();
    block(nanos -> {
      loop.awaitEnd(Duration.ofNanos(nanos));
      return loop.isDead();
    }, atMost);
    CompletableFuture<Void> delivered = driver.deliverFinalEvents();
    if (!work.isCallerInCallbackOrJob()) {
      Deadline end = new Deadline(scheduler::nanos);
      end.in(atMost);
      poll(delivered, this::awaitsOnlyBlockedThreads, atMost);
      // The process may exit next, so wait for the pending log lines too.
      poll(diagnostics.flush(), () -> false, Duration.ofNanos(end.left()));
      driver.replies().close();
    }
    assembly.environment().code().probes().close();
  }

  private boolean awaitsOnlyClosedStore() {
    return driver.isStoreClosed() && work.threads(each -> !isBlocked(each)).isEmpty();
  }

  private boolean awaitsOnlyBlockedThreads() {
    Set<Thread> blocked = blockedThreads();
    return !blocked.isEmpty() && work.isOnlyOn(blocked) && (work.isListenerIdle() || isListenerBlocked());
  }

  private Set<Thread> blockedThreads() {
    return work.threads(Closing::isBlocked);
  }

  private boolean isListenerBlocked() {
    return work.listenerThread().filter(Closing::isBlocked).isPresent();
  }

  /** Returns whether the thread's work cannot end while the calling thread waits. */
  private static boolean isBlocked(Thread thread) {
    return thread == Thread.currentThread() || JvmExit.blocks(thread);
  }

  /** Waits until the event has occurred or the condition holds, and returns false after a timeout. */
  private boolean poll(CompletableFuture<?> event, BooleanSupplier condition, Duration atMost) {
    CountDownLatch ended = new CountDownLatch(1);
    event.whenComplete((value, failure) -> ended.countDown());
    return block(nanos -> {
      Deadline end = new Deadline(scheduler::nanos);
      end.in(Duration.ofNanos(nanos));
      do {
        if (condition.getAsBoolean() || ended.await(Math.min(POLL_NANOS, end.left()), TimeUnit.NANOSECONDS)) {
          return true;
        }
      } while (end.isAhead());
      return false;
    }, atMost);
  }

  private boolean block(Platform.Wait wait, Duration atMost) {
    return assembly.platform().await().test(wait, atMost);
  }
}
