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
import java.util.HashSet;
import java.util.Map;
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
 * <p>A leave waits for the application's work, but a caller cannot wait for the work of three sets of threads:
 * <ul>
 *   <li>the <em>closers</em> of this member, including itself, which wait for the same leave ({@link #isCloser});
 *   <li>the <em>exiting</em> threads, which never return from {@code System.exit} ({@link JvmExit#blocks});
 *   <li>its <em>waiters</em>, which close another member whose leave waits for the caller ({@link #waitsForCaller}).
 * </ul>
 *
 * <p>It waits for all other work, and then:
 * <ul>
 *   <li>gives up its locks, which that work may have needed;
 *   <li>returns if it is a callback or job of this member, or has a waiter, and lets the leave end in the background;
 *   <li>otherwise waits until the leave has ended, or only exiting threads hold it up.
 * </ul>
 */
final class Closing {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);
  /** Conditions are polled, because nothing announces that a thread has entered {@code System.exit}. */
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  /**
   * The member that each thread is closing. It is static, because members may close each other. A member looks up only
   * the threads of its own work and whatever they close, so unrelated members in one JVM do not affect each other.
   */
  private static final Map<Thread, Closing> CLOSERS = new ConcurrentHashMap<>();

  private final Assembly assembly;
  private final NodeContext context;
  private final MemberDriver driver;
  private final Function<Consumer<Reply<Void>>, CompletableFuture<Void>> ask;
  private final RunningWork work;
  private final EventLoop loop;
  private final Diagnostics diagnostics;
  private final ThreadScheduler scheduler;
  /** Counts how often a closer has found that only closers and exiting threads remain. That releases all closers. */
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
    Thread caller = Thread.currentThread();
    // Calls can nest: stop() cancels futures, and their stages may close a member.
    Closing outer = CLOSERS.put(caller, this);
    try {
      leaveAndStop(leave);
    } finally {
      CLOSERS.compute(caller, (_, _) -> outer);
    }
  }

  private void leaveAndStop(Supplier<CompletableFuture<Void>> leave) {
    Duration atMost = assembly.leaveOnClose().orElseGet(this::defaultLeaveTimeout);
    if (atMost.isZero() || driver.isClosed() || loop.isDead() || !driver.lease().isLive(context.reading())) {
      stop();
      return;
    }
    Leave call = new Leave(leave.get(), atMost);
    call.awaitOnCaller();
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
    /** The latest finding of {@link #awaitEnd}. A second test could differ, because a waiter may return meanwhile. */
    private boolean wasDeadlocked;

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
      // Releasing its locks changes this answer for a caller that only held locks, but not for a callback or job.
      if (work.runsOn(caller)) {
        finishEarly();
      } else {
        awaitEnd();
      }
    }

    /** Waits for all work except that of closers, exiting threads and waiters. Closers would wait for each other. */
    private boolean awaitOtherWork() {
      int before = releases.get();
      return await(() -> {
        if (awaitsOnly(work.threads(each -> isCloser(each) || JvmExit.blocks(each)))) {
          releases.incrementAndGet();
        }
        return releases.get() != before || isDeadlocked();
      }) && awaitHandover();
    }

    /** Waits for the leave. Other closers do not end this wait, because they return and then finish their work. */
    private void awaitEnd() {
      boolean isHeldUp = await(() -> {
        wasDeadlocked = isDeadlocked();
        return wasDeadlocked || awaitsOnlyExit();
      });
      if (isHeldUp && awaitHandover()) {
        finishEarly();
        // A waiter goes on once the caller has returned, so the leave can still end. An exiting thread never does.
        isOver |= !wasDeadlocked;
      }
    }

    /** Returns whether the leave waits for a waiter of the caller, and for no work that the caller can wait for. */
    private boolean isDeadlocked() {
      return !work.threads(Closing.this::waitsForCaller).isEmpty()
          && awaitsOnly(work.threads(each -> isCloser(each) || JvmExit.blocks(each) || waitsForCaller(each)));
    }

    private boolean awaitsOnlyExit() {
      Set<Thread> exiting = work.threads(JvmExit::blocks);
      return !exiting.isEmpty() && awaitsOnly(exiting);
    }

    private boolean awaitsOnly(Set<Thread> threads) {
      return work.isLeaving() && work.isOnlyOn(threads);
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
    return work.threads(this::isBlocked);
  }

  private boolean isListenerBlocked() {
    return work.listenerThread().filter(this::isBlocked).isPresent();
  }

  /**
   * Returns whether the thread's work cannot end while the calling thread waits: it is the caller, an exiting thread or
   * a waiter. Other closers do not count, because they stop waiting once the leave is over.
   */
  private boolean isBlocked(Thread thread) {
    return thread == Thread.currentThread() || JvmExit.blocks(thread) || waitsForCaller(thread);
  }

  private boolean isCloser(Thread thread) {
    return CLOSERS.get(thread) == this;
  }

  /**
   * Returns whether the thread closes another member that runs the caller as a callback or job, or whose own work
   * waits for the caller in this way. A caller that only holds a lock of that member has no waiter: it may end the
   * process next, so it must see the leave end.
   */
  private boolean waitsForCaller(Thread thread) {
    return CLOSERS.containsKey(thread) && waitsForCaller(thread, new HashSet<>(Set.of(this)));
  }

  private static boolean waitsForCaller(Thread thread, Set<Closing> visited) {
    Closing other = CLOSERS.get(thread);
    return other != null && visited.add(other) && (other.work.isCallerInCallbackOrJob()
        || !other.work.threads(each -> waitsForCaller(each, visited)).isEmpty());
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
