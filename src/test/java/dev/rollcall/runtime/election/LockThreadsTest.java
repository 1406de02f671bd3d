package dev.rollcall.runtime.election;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.ClusterMember;
import dev.rollcall.MemberMetrics;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.Latches;
import dev.rollcall.runtime.MemberChecks;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Transaction;
import dev.rollcall.testkit.TestCluster;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests locks on real threads. The lease is long, so that no lock is lost on a slow machine. */
class LockThreadsTest {
  private final TestCluster cluster = new TestCluster(LONG_LEASE);
  private final MemberChecks checks = new MemberChecks();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ClusterMember n1 = cluster.start("n1", checks).member();
  private final ClusterMember n2 = cluster.start("n2", checks).member();

  @AfterEach
  void close() {
    threads.shutdownNow();
    try (cluster) {
      checks.close();
    }
  }

  /** Starts a thread that waits for the lock. The future receives the exception if the wait fails. */
  private static Thread waiting(ClusterMember member, CompletableFuture<Exception> thrown) {
    Thread thread = new Thread(() -> {
      try {
        member.lock("stock").acquire().close();
      } catch (InterruptedException | RuntimeException e) {
        thrown.complete(e);
      }
    });
    thread.start();
    await("it waits").until(() -> thread.getState() == Thread.State.WAITING);
    return thread;
  }

  @Test
  void a_contended_lock_has_one_holder_at_a_time_and_ends_up_free_despite_timeouts() throws Exception {
    AtomicInteger inside = new AtomicInteger();
    AtomicLong latest = new AtomicLong();
    List<Callable<Boolean>> users = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      ClusterLock lock = (i % 2 == 0 ? n1 : n2).lock("stock");
      boolean isPatient = i < 4;
      users.add(() -> {
        for (int turn = 0; turn < 50; turn++) {
          try (Held held = lock.acquire(isPatient ? Duration.ofMinutes(1) : Duration.ofNanos(turn * 300_000L))) {
            assertThat(inside.incrementAndGet()).isEqualTo(1);
            assertThat(latest.getAndSet(held.term())).isLessThan(held.term());
            try (Transaction transaction = cluster.store().begin()) {
              held.fence().check(transaction);
            }
            inside.decrementAndGet();
          } catch (TimeoutException e) {
            assertThat(isPatient).isFalse();
          }
        }
        return true;
      });
    }
    for (Future<Boolean> user : threads.invokeAll(users)) {
      user.get();
    }
    await("the lock is free").until(() -> n1.election("lock-stock").leader().join().isEmpty());
  }

  @Test
  void a_request_that_timed_out_or_was_interrupted_does_not_acquire_the_lock_later() throws Exception {
    Held held = n1.lock("stock").acquire();
    assertThatThrownBy(() -> n2.lock("stock").acquire(Duration.ofMillis(20))).isInstanceOf(TimeoutException.class)
        .hasMessageStartingWith("the lock stock was not acquired within 20 ms: ");
    CompletableFuture<Exception> thrown = new CompletableFuture<>();
    Thread waiter = waiting(n2, thrown);
    await("it has queued").until(this::isAnyQueued);
    waiter.interrupt();
    assertThat(thrown.get()).isInstanceOf(InterruptedException.class);
    await("it has left the queue").until(() -> !isAnyQueued());
    held.close();
    try (Held next = n2.lock("stock").acquire(ChronoUnit.FOREVER.getDuration())) {
      assertThat(next.term()).isEqualTo(2);
    }
  }

  @Test
  void a_timeout_of_zero_has_the_exceptions_of_acquire() throws Exception {
    try (Held held = n1.lock("stock").acquire(Duration.ZERO)) {
      assertThatThrownBy(() -> n1.lock("stock").acquire(Duration.ZERO)).isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("not reentrant");
      assertThatThrownBy(() -> n2.lock("stock").acquire(Duration.ZERO)).isInstanceOf(TimeoutException.class)
          .hasMessage("the lock stock was not acquired within 0 s: n1 held it when it was last read");
      assertThat(held.isHeld()).isTrue();
    }
    cluster.node("n2").cutOff();
    assertThatThrownBy(() -> n2.lock("stock").acquire(Duration.ZERO)).isInstanceOf(TimeoutException.class)
        .hasMessageContaining("the store is unavailable");
    n1.leave().join();
    assertThatThrownBy(() -> n1.lock("stock").acquire(Duration.ZERO)).isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("n1 has left");
  }

  @Test
  void a_lock_is_not_reentrant_and_any_thread_can_release_it() throws Exception {
    Held held = n1.lock("stock").acquire();
    assertThatThrownBy(() -> n1.lock("stock").acquire(Duration.ofSeconds(5)))
        .isInstanceOf(IllegalStateException.class).hasMessageContaining("not reentrant");
    assertThat(held.isHeld()).isTrue();
    threads.submit(held::close).get();
    n1.lock("stock").acquire().close();
  }

  @ParameterizedTest
  @CsvSource({"PT1M, is leaving", "PT0S, was closed"})
  void closing_a_member_fails_its_lock_waiters_and_hands_over_the_lock_once_the_holder_releases_it(
      Duration leaveOnClose, String reason) throws Exception {
    ClusterMember n3 = cluster.start("n3", checks.with(builder -> builder.leaveOnClose(leaveOnClose))).member();
    Held held = n3.lock("stock").acquire();
    CompletableFuture<Void> closed = held.lost().thenRun(held::close).toCompletableFuture();
    CompletableFuture<Exception> thrown = new CompletableFuture<>();
    waiting(n3, thrown);
    n3.close();
    closed.get();
    assertThat(thrown.get()).isInstanceOf(IllegalStateException.class)
        .hasMessage("the lock stock cannot be acquired: n3 " + reason);
    n2.lock("stock").acquire().close();
  }

  @Test
  void a_lock_holder_that_closes_its_own_member_is_notified_of_the_loss_and_can_still_release_the_lock()
      throws Exception {
    try (Held held = n1.lock("stock").acquire()) {
      n1.close();
      assertThat(held.isHeld()).isFalse();
      held.lost().toCompletableFuture().get();
    }
  }

  @Test
  void a_lock_timeout_message_names_the_holding_thread_even_if_that_thread_has_ended() throws Exception {
    FutureTask<Held> acquired = new FutureTask<>(() -> n1.lock("stock").acquire());
    Thread holder = new Thread(acquired, "importer");
    holder.start();
    holder.join();

    assertThatThrownBy(() -> n1.lock("stock").acquire(Duration.ZERO))
        .hasMessageContainingAll("n1 holds it", "by the thread \"importer\", which has ended");
    acquired.get().close();
  }

  @Test
  void a_thread_interrupted_while_it_is_being_granted_a_lock_can_request_the_lock_again() throws Exception {
    CountDownLatch askedAgain = new CountDownLatch(1);
    Thread caller = Thread.currentThread();
    AtomicBoolean isFirstGrant = new AtomicBoolean(true);
    MemberMetrics delaysGrant = new MemberMetrics() {
      @Override
      public void lockRequested(String lock, String result, Duration waited) {
        if (result.equals("acquired") && askedAgain.getCount() > 0) {
          // The second request is granted too if the caller is slow to withdraw it.
          if (isFirstGrant.getAndSet(false)) {
            caller.interrupt();
          }
          Latches.await(askedAgain);
        }
      }
    };
    try (ClusterMember member =
        ClusterMember.builder("other", NodeId.of("n3"), cluster.store()).metrics(delaysGrant).start()) {
      member.join().join();
      assertThatThrownBy(member.lock("stock")::acquire).isInstanceOf(InterruptedException.class);

      assertThatThrownBy(() -> member.lock("stock").acquire(Duration.ofNanos(1))).isInstanceOf(TimeoutException.class);
      askedAgain.countDown();
      member.lock("stock").acquire().close();
    }
  }

  @Test
  void closing_a_member_removes_it_from_the_wait_queue_of_an_election() throws Exception {
    n1.election("reports").campaign().get();
    ClusterMember n3 = cluster.start("n3", checks.with(builder -> builder.leaveOnClose(Duration.ZERO))).member();
    n3.election("reports").campaign();
    await("it has queued").until(this::isAnyQueued);

    n3.close();

    assertThat(isAnyQueued()).isFalse();
  }

  private boolean isAnyQueued() {
    KeyRange queues = new Keys(n1.cluster()).elections().actors().waiters();
    return !cluster.store().call(transaction -> transaction.getRange(queues)).isEmpty();
  }
}
