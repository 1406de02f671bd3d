package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.SHORT_LEASE;
import static dev.rollcall.runtime.TestMembers.awaitComplaint;
import static dev.rollcall.runtime.TestMembers.awaitHealthy;
import static dev.rollcall.runtime.TestMembers.awaitHeartbeats;
import static dev.rollcall.runtime.TestMembers.join;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint.Code;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeState;
import dev.rollcall.runtime.loop.MemberThread;
import dev.rollcall.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests members on real threads whose executors, store, clock or callbacks throw or block. */
@Tag("realtime")
class CallbackTest {
  private static final ActorId A = ActorId.of("a");

  private final TestCluster cluster = new TestCluster(MEDIUM_LEASE);
  private final MemberChecks checks = new MemberChecks();
  private final HookedLink link = new HookedLink(cluster.store());

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  @Test
  void actors_still_run_if_the_executor_for_application_requests_is_saturated() throws Exception {
    CountDownLatch full = new CountDownLatch(1);
    ThreadPoolExecutor bounded = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(2));
    bounded.execute(() -> Latches.await(full));
    ClusterMember n1 = cluster.start("n1", checks.with(builder -> builder.leaveOnClose(Duration.ZERO))).member();
    ClusterMember n2 =
        cluster.start("n2", checks.with(builder -> builder.workers(bounded).hostsActors(true))).member();
    for (int i = 0; i < 20; i++) {
      n1.actors().activate(ActorId.of("a" + i)).get(1, TimeUnit.MINUTES);
    }
    n1.close();
    await("all run").until(() -> n2.actors().count() == 20);
    for (int i = 0; i < 20; i++) {
      n2.actors().activate(ActorId.of("b" + i));
    }
    await("those that it asked for run too").until(() -> n2.actors().count() == 40);
    awaitComplaint(n2, Code.EXECUTOR_REFUSING);
    full.countDown();
    awaitHealthy(n2);
    bounded.shutdownNow();
  }

  @Test
  void a_leave_completes_even_if_the_executor_is_shut_down_with_queued_tasks() throws Exception {
    ThreadPoolExecutor one = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    ClusterMember n1 = join(cluster.start("n1", checks.with(builder -> builder.executor(one))).member());
    CountDownLatch occupied = new CountDownLatch(1);
    one.execute(() -> {
      occupied.countDown();
      Latches.await(new CountDownLatch(1));
    });
    Latches.await(occupied);
    CompletableFuture<Void> left = n1.leave();
    await("a task is queued").until(() -> !one.getQueue().isEmpty());
    assertThat(one.shutdownNow()).as("tasks dropped").isNotEmpty();
    left.get(1, TimeUnit.MINUTES);
    assertThat(n1.state()).isEqualTo(NodeState.LEFT);
    join(n1);
  }

  @Test
  void join_and_leave_complete_after_the_executor_has_thrown_an_error() throws Exception {
    AtomicBoolean fails = new AtomicBoolean(true);
    ExecutorService threads = Executors.newCachedThreadPool();
    ClusterMember n1 = join(cluster.start("n1", checks.with(builder -> builder.executor(task -> {
      if (fails.getAndSet(false)) {
        throw new OutOfMemoryError("unable to create native thread: injected failure");
      }
      threads.execute(task);
    }))).member());
    assertThat(fails).as("the first call to the executor still fails").isFalse();
    n1.leave().get(1, TimeUnit.MINUTES);
    threads.shutdown();
  }

  @Test
  void a_blocked_listener_on_a_direct_executor_does_not_delay_heartbeats() throws Exception {
    CountDownLatch blocked = new CountDownLatch(1);
    ClusterMember n1 =
        checks.start(plainMember(cluster, "n1").config(SHORT_LEASE).executor(Runnable::run).workers(Runnable::run));
    checks.listener(n1).onEvent(event -> Latches.await(blocked));
    CompletableFuture<?> joined = n1.join();
    awaitHeartbeats(cluster, "n1", 8);
    await("the lease is valid").until(() -> !n1.leaseLeft().isZero());
    awaitComplaint(n1, Code.EXECUTOR_REFUSING);
    awaitComplaint(n1, Code.LISTENER_BLOCKED);
    blocked.countDown();
    joined.get(1, TimeUnit.MINUTES);
    assertThat(checks.listener(n1).threads()).doesNotContain("rollcall-" + cluster.name() + "-n1");
    await("it blocks no more").until(() -> !n1.health().complainsOf(Code.LISTENER_BLOCKED));
  }

  @Test
  void a_member_recovers_after_the_store_has_thrown_errors() throws Exception {
    ClusterMember n1 = join(checks.start(plainMember(cluster, "n1", link).config(MEDIUM_LEASE)));
    AtomicBoolean fails = new AtomicBoolean(true);
    link.onCall(call -> {
      if (fails.get()) {
        throw new NoClassDefFoundError("injected failure");
      }
    });
    CompletableFuture<Long> activated = n1.actors().activate(A);
    assertThatThrownBy(() -> activated.get(1, TimeUnit.MINUTES)).hasCauseInstanceOf(NoClassDefFoundError.class);
    awaitComplaint(n1, Code.LEASE_OVER);
    fails.set(false);
    awaitHealthy(n1);
    await("the activation with an unknown outcome is retried").until(() -> n1.actors().runs(A));
    n1.leave().get(1, TimeUnit.MINUTES);
  }

  @Test
  void a_member_recovers_after_its_clock_has_thrown_errors() throws Exception {
    AtomicBoolean fails = new AtomicBoolean();
    ClusterMember n1 = join(checks.start(plainMember(cluster, "n1").config(SHORT_LEASE).clock(() -> {
      if (fails.get() && Thread.currentThread().getName().equals("rollcall-" + cluster.name() + "-n1")) {
        throw new AssertionError("injected failure");
      }
      return System.nanoTime();
    })));
    fails.set(true);
    awaitComplaint(n1, Code.LEASE_OVER);
    fails.set(false);
    awaitHealthy(n1);
  }

  @Test
  void actors_fail_over_even_if_a_migration_transaction_throws_an_error() throws Exception {
    ClusterMember n1 = cluster.start("n1", checks.with(builder -> builder.leaveOnClose(Duration.ZERO))).member();
    ClusterMember n2 = join(checks.start(plainMember(cluster, "n2", link).config(MEDIUM_LEASE).hostsActors(true)));
    for (int i = 0; i < 10; i++) {
      n1.actors().activate(ActorId.of("a" + i)).get(1, TimeUnit.MINUTES);
    }
    AtomicBoolean fails = new AtomicBoolean(true);
    link.onCall(call -> {
      if (Thread.currentThread().getName().contains("-moves") && fails.getAndSet(false)) {
        throw new NoClassDefFoundError("injected failure");
      }
    });
    n1.close();
    await("all run").until(() -> n2.actors().count() == 10);
    assertThat(fails).isFalse();
  }

  @Test
  void a_member_leaves_even_if_its_drain_hook_throws_an_error() throws Exception {
    ClusterMember n1 = cluster.start("n1", checks.with(builder -> builder.drain(() -> {
      throw new NoClassDefFoundError("injected failure");
    }))).member();
    // Without the error handling, the leave would wait for the drain timeout of one minute.
    n1.leave().get(30, TimeUnit.SECONDS);
    assertThat(n1.state()).isEqualTo(NodeState.LEFT);
  }

  @Test
  void a_callback_that_would_deadlock_on_a_future_gets_an_exception() throws Exception {
    ClusterMember n1 = checks.start(plainMember(cluster, "n1"));
    AtomicReference<List<CompletableFuture<?>>> requests = new AtomicReference<>();
    AtomicReference<Throwable> failure = new AtomicReference<>();
    CountDownLatch returned = new CountDownLatch(1);
    checks.listener(n1).onEvent(event -> {
      if (event.equals("joined n1")) {
        CompletableFuture<Void> left = n1.leave();
        requests.set(List.of(left, left.thenRun(() -> {}), n1.join()));
        try {
          requests.get().forEach(future -> assertThatThrownBy(future::join).isInstanceOf(IllegalStateException.class)
              .hasMessageContaining("a listener of n1 waits for a future"));
          requests.get().forEach(future -> assertThatThrownBy(() -> future.get(1, TimeUnit.DAYS))
              .isInstanceOf(IllegalStateException.class));
          requests.get().forEach(future -> assertThatThrownBy(future::get).isInstanceOf(IllegalStateException.class));
          n1.actors().locate(A).get(1, TimeUnit.MINUTES);
        } catch (Throwable e) {
          failure.set(e);
        }
        returned.countDown();
      }
    });
    n1.join();
    Latches.await(returned);
    assertThat(failure.get()).isNull();
    for (CompletableFuture<?> future : requests.get()) {
      future.get(1, TimeUnit.MINUTES);
    }
  }

  @Test
  void a_member_whose_thread_has_died_reports_it_and_fails_all_requests() {
    ManualMember manual = new ManualMember("n1", cluster.store(), Runnable::run, Runnable::run, Runnable::run,
        new LeastLoaded());
    Thread exitsImmediately = new Thread(() -> {});
    MemberThread dead = new MemberThread(work -> exitsImmediately, manual.core().failures);
    manual.driver().join();
    manual.advance(ManualMember.CONFIG.leaseDuration());
    Platform platform = new Platform(dead, dead, Runnable::run, purpose -> Runnable::run, Runnable::run,
        (wait, atMost) -> true, () -> 0, UUID::randomUUID, manual.core().supervisor, () -> {});
    ClusterMember member = new RunningMember(
        new Assembly(manual.context(), ManualMember.SETTINGS, manual.environment(), platform, Optional.empty()),
        manual.driver());
    assertThat(member.state()).isEqualTo(NodeState.ACTIVE);
    assertThat(member.health().complainsOf(Code.THREAD_DEAD)).isFalse();
    dead.start(manual.driver()::run, () -> {});
    await("it is dead").until(dead::isDead);
    assertThat(member.state()).isEqualTo(NodeState.FAILED);
    assertThat(member.health().complaints().get(0).code()).isEqualTo(Code.THREAD_DEAD);
    assertThat(member.health().isHealthy()).isFalse();
    assertThat(member.isPrimary()).isFalse();
    assertThat(member.leave()).isCompletedExceptionally();
    member.close();
    assertThat(member.actors().activate(A)).isCompletedExceptionally();
  }
}
