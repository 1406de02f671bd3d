package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint.Code;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeState;
import dev.rollcall.PeerProbes;
import dev.rollcall.runtime.loop.MemberThread;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Threads and executors that fail a member, and callbacks that wait, in real time. */
class CallbackTest {
  private static final ActorId A = ActorId.of("a");

  private final ThreadedCluster cluster = new ThreadedCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  private ThreadedMember joined(ThreadedMember member) throws Exception {
    Await.result(member.member().join());
    return member;
  }

  @Test
  void when_the_workers_executor_is_full_then_actors_run() throws Exception {
    CountDownLatch full = new CountDownLatch(1);
    ThreadPoolExecutor bounded = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(2));
    bounded.execute(() -> Await.opened(full));
    ThreadedMember n1 = joined(cluster.start("n1"));
    ThreadedMember n2 = joined(cluster.start("n2", builder -> builder.workers(bounded)));
    for (int i = 0; i < 20; i++) {
      Await.result(n1.member().actors().activate(ActorId.of("a" + i)));
    }
    n1.member().close();
    Await.until("all run", () -> n2.member().actors().count() == 20);
    for (int i = 0; i < 20; i++) {
      n2.member().actors().activate(ActorId.of("b" + i));
    }
    Await.until("those that it asked for run too", () -> n2.member().actors().count() == 40);
    n2.awaitComplaint(Code.EXECUTOR_REFUSING);
    full.countDown();
    n2.awaitHealthy();
    bounded.shutdownNow();
  }

  @Test
  void when_an_executor_is_shut_down_with_tasks_in_it_then_the_member_leaves() throws Exception {
    ExecutorService one = Executors.newSingleThreadExecutor();
    ThreadedMember n1 = joined(cluster.start("n1", builder -> builder.executor(one)));
    CountDownLatch ended = new CountDownLatch(1);
    one.execute(() -> Await.opened(ended));
    CompletableFuture<Void> left = n1.member().leave();
    cluster.awaitHeartbeats("n1", 2);
    assertThat(one.shutdownNow()).as("tasks dropped").isNotEmpty();
    Await.result(left);
    assertThat(n1.member().state()).isEqualTo(NodeState.LEFT);
    joined(n1);
  }

  @Test
  void when_an_executor_throws_an_error_once_then_nothing_is_lost() throws Exception {
    AtomicBoolean fails = new AtomicBoolean(true);
    ExecutorService threads = Executors.newCachedThreadPool();
    ThreadedMember n1 = joined(cluster.start("n1", builder -> builder.executor(task -> {
      if (fails.getAndSet(false)) {
        throw new OutOfMemoryError("unable to create native thread: a test's failure");
      }
      threads.execute(task);
    })));
    assertThat(fails).as("the first call to the executor still fails").isFalse();
    Await.result(n1.member().leave());
    threads.shutdown();
  }

  @Test
  void when_an_executor_runs_tasks_at_once_then_heartbeats_do_not_wait() throws Exception {
    CountDownLatch blocked = new CountDownLatch(1);
    ThreadedMember n1 = cluster.start("n1", builder -> builder.executor(Runnable::run).workers(Runnable::run));
    n1.listener().onEvent(event -> Await.opened(blocked));
    CompletableFuture<?> joined = n1.member().join();
    cluster.awaitHeartbeats("n1", 8);
    assertThat(n1.member().leaseLeft()).isPositive();
    n1.awaitComplaint(Code.EXECUTOR_REFUSING);
    n1.awaitComplaint(Code.LISTENER_BLOCKED);
    blocked.countDown();
    Await.result(joined);
    assertThat(n1.listener().threads()).noneMatch("rollcall-test-n1"::equals);
    Await.until("it blocks no more", () -> !n1.member().health().complainsOf(Code.LISTENER_BLOCKED));
  }

  @Test
  void when_the_store_throws_errors_then_neither_the_thread_nor_a_worker_ends() throws Exception {
    ThreadedMember n1 = cluster.joined(1).get(0);
    AtomicBoolean fails = new AtomicBoolean(true);
    n1.link().onCall(call -> {
      if (fails.get()) {
        throw new NoClassDefFoundError("a test's failure");
      }
    });
    CompletableFuture<Long> activated = n1.member().actors().activate(A);
    assertThatThrownBy(() -> Await.result(activated)).hasCauseInstanceOf(NoClassDefFoundError.class);
    n1.awaitComplaint(Code.LEASE_OVER);
    fails.set(false);
    n1.awaitHealthy();
    Await.until("what is not known to have failed is tried again", () -> n1.member().actors().runs(A));
    Await.result(n1.member().leave());
  }

  @Test
  void when_the_clock_throws_then_no_thread_ends() throws Exception {
    AtomicBoolean fails = new AtomicBoolean();
    ThreadedMember n1 = joined(cluster.start("n1", builder -> builder.clock(() -> {
      if (fails.get() && Thread.currentThread().getName().equals("rollcall-test-n1")) {
        throw new AssertionError("a test's failure");
      }
      return System.nanoTime();
    })));
    fails.set(true);
    n1.awaitComplaint(Code.LEASE_OVER);
    fails.set(false);
    n1.awaitHealthy();
  }

  @Test
  void when_a_worker_throws_an_error_then_actors_run() throws Exception {
    ThreadedMember n1 = joined(cluster.start("n1"));
    ThreadedMember n2 = joined(cluster.start("n2"));
    for (int i = 0; i < 10; i++) {
      Await.result(n1.member().actors().activate(ActorId.of("a" + i)));
    }
    AtomicBoolean fails = new AtomicBoolean(true);
    n2.link().onCall(call -> {
      if (Thread.currentThread().getName().contains("-moves") && fails.getAndSet(false)) {
        throw new NoClassDefFoundError("a test's failure");
      }
    });
    n1.member().close();
    Await.until("all run", () -> n2.member().actors().count() == 10);
    assertThat(fails).isFalse();
  }

  @Test
  void when_the_drain_throws_an_error_then_the_member_leaves() throws Exception {
    ThreadedMember n1 = joined(cluster.start("n1", builder -> builder.drain(() -> {
      throw new NoClassDefFoundError("a test's failure");
    })));
    // The time limit would be a minute.
    n1.member().leave().get(30, TimeUnit.SECONDS);
    assertThat(n1.member().state()).isEqualTo(NodeState.LEFT);
  }

  @Test
  void when_a_callback_waits_for_a_future_that_completes_after_it_then_that_fails_at_once() throws Exception {
    ThreadedMember n1 = cluster.start("n1");
    AtomicReference<List<CompletableFuture<?>>> asked = new AtomicReference<>();
    AtomicReference<Throwable> failure = new AtomicReference<>();
    CountDownLatch told = new CountDownLatch(1);
    n1.listener().onEvent(event -> {
      if (event.equals("joined n1")) {
        CompletableFuture<Void> left = n1.member().leave();
        asked.set(List.of(left, left.thenRun(() -> {}), n1.member().join()));
        try {
          asked.get().forEach(future -> assertThatThrownBy(future::join).isInstanceOf(IllegalStateException.class)
              .hasMessageContaining("a listener of n1 waits for a future"));
          asked.get().forEach(future -> assertThatThrownBy(() -> future.get(1, TimeUnit.DAYS))
              .isInstanceOf(IllegalStateException.class));
          asked.get().forEach(future -> assertThatThrownBy(future::get).isInstanceOf(IllegalStateException.class));
          Await.result(n1.member().actors().locate(A));
        } catch (Throwable e) {
          failure.set(e);
        }
        told.countDown();
      }
    });
    n1.member().join();
    Await.opened(told);
    assertThat(failure.get()).isNull();
    for (CompletableFuture<?> future : asked.get()) {
      Await.result(future);
    }
  }

  @Test
  void when_the_thread_has_died_then_the_member_says_so_and_leaves_no_future_open() {
    ManualMember manual = new ManualMember("n1", cluster.store(), Runnable::run, Runnable::run, Runnable::run,
        new LeastLoaded());
    Thread stillborn = new Thread(() -> {});
    MemberThread dead = new MemberThread(work -> stillborn, manual.core().failures);
    manual.driver().join();
    manual.pass(ManualMember.CONFIG.leaseDuration());
    ClusterMember member = new RunningMember(manual.context(), manual.driver(), dead, PeerProbes.NONE, Duration.ZERO,
        Thread::new);
    assertThat(member.state()).isEqualTo(NodeState.ACTIVE);
    assertThat(member.health().complainsOf(Code.THREAD_DEAD)).isFalse();
    dead.start(manual.driver()::run, () -> {});
    Await.until("it is dead", dead::isDead);
    assertThat(member.state()).isEqualTo(NodeState.FAILED);
    assertThat(member.health().complaints().get(0).code()).isEqualTo(Code.THREAD_DEAD);
    assertThat(member.health().isHealthy()).isFalse();
    assertThat(member.isPrimary()).isFalse();
    assertThat(member.leave()).isCompletedExceptionally();
    member.close();
    assertThat(member.actors().activate(A)).isCompletedExceptionally();
  }
}
