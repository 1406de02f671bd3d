package dev.rollcall.runtime;

import dev.rollcall.ClusterMember;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.runtime.loop.FailureLog;
import dev.rollcall.runtime.loop.Supervisor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.slf4j.LoggerFactory;

/**
 * A member on real threads whose executors a test can suspend, to attach a stage before its future completes. It closes
 * without leaving.
 */
final class GatedMember implements AutoCloseable {
  /** Replaces the random part of each backoff, so that a request soon runs out of attempts. */
  private static final double JITTER = 0.01;

  private final Platform threads = MemberThreads.platform(
      "gated", new Supervisor(failure -> {}), new FailureLog(LoggerFactory.getLogger(GatedMember.class), "gated"));
  private final ReadWriteLock gate = new ReentrantReadWriteLock();
  private final AtomicBoolean skipsNextWait = new AtomicBoolean();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final ClusterMember member;

  GatedMember(ClusterMember.Builder builder) {
    Platform platform = new Platform(threads.loop(), threads.timer(), suspendable(threads.listener()),
        purpose -> suspendable(threads.pool().apply(purpose)), threads.closer(), this::awaitInClose, () -> JITTER,
        threads.tokens(), threads.supervisor(), threads.shutdown());
    this.member = ((MemberBuilder) builder).leaveOnClose(Duration.ZERO).assemble(platform)
        .start(Protocol.standard(), ActorActions.STANDARD);
  }

  ClusterMember member() {
    return member;
  }

  /** Returns an executor that {@link #whileSuspended} suspends too. */
  Executor suspendable(Executor executor) {
    return task -> executor.execute(() -> {
      gate.readLock().lock();
      try {
        task.run();
      } finally {
        gate.readLock().unlock();
      }
    });
  }

  /** Runs an action while the listener thread and the pool run nothing. */
  void whileSuspended(Runnable action) {
    gate.writeLock().lock();
    try {
      action.run();
    } finally {
      gate.writeLock().unlock();
    }
  }

  /**
   * Calls {@code close()} on another thread, and returns once the member has stopped. The wait for the resignations
   * times out at once, because they need the pool.
   *
   * @return a future that completes when {@code close()} has returned
   */
  CompletableFuture<Void> beginClose() {
    skipsNextWait.set(true);
    CompletableFuture<Void> closed = CompletableFuture.runAsync(member::close, threads.closer());
    Latches.await(stopped);
    return closed;
  }

  private boolean awaitInClose(Platform.Wait wait, Duration atMost) {
    if (skipsNextWait.getAndSet(false)) {
      return false;
    }
    stopped.countDown();
    return threads.await().test(wait, atMost);
  }

  @Override
  public void close() {
    member.close();
  }
}
