package dev.rollcall.runtime.dispatch;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static dev.rollcall.runtime.TestMembers.SHORT_LEASE;
import static dev.rollcall.runtime.TestMembers.awaitHeartbeats;
import static dev.rollcall.runtime.TestMembers.nodeRecord;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static dev.rollcall.runtime.TestMembers.threadNames;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeState;
import dev.rollcall.runtime.Latches;
import dev.rollcall.runtime.MemberChecks;
import dev.rollcall.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests listeners, metrics and executors that block, throw or call back into their member. */
class ListenerTest {
  private final TestCluster cluster = new TestCluster(LONG_LEASE);
  private final MemberChecks checks = new MemberChecks();

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  private static void callsEverythingHarmless(ClusterMember member) {
    member.node();
    member.config();
    member.state();
    member.view();
    member.primary();
    member.isPrimary();
    member.fence();
    member.leaseLeft();
    member.health();
    member.join();
  }

  @Test
  void events_are_delivered_in_order_on_the_listener_thread() throws Exception {
    ClusterMember n1 = cluster.start("n1", checks).member();
    ClusterMember n2 = cluster.start("n2", checks).member();
    checks.listener(n1).await("joined n2");
    n2.leave().get(1, MINUTES);
    checks.listener(n1).await("left n2");
    n1.leave().get(1, MINUTES);
    checks.listener(n1).await("left n1");
    assertThat(checks.listener(n1).events()).containsSubsequence("primaryElected n1", "viewChanged [n1]", "joined n1",
        "viewChanged [n1, n2]", "joined n2", "viewChanged [n1]", "left n2", "left n1");
    assertThat(checks.listener(n1).events()).filteredOn(e -> e.startsWith("joined")).hasSize(2);
    assertThat(checks.listener(n1).threads()).containsOnly("rollcall-" + cluster.name() + "-n1-listener");
  }

  @Test
  @Tag("realtime")
  void member_methods_can_be_called_from_a_callback_and_concurrently_from_another_thread() throws Exception {
    for (String last : List.of("leave", "close")) {
      ClusterMember n1 = checks.start(plainMember(cluster, "n1").config(SHORT_LEASE).leaveOnClose(Duration.ZERO));
      CountDownLatch called = new CountDownLatch(1);
      checks.listener(n1).onEvent(event -> {
        if (event.equals("joined n1")) {
          callsEverythingHarmless(n1);
          // This thread would block if the member held a lock while invoking the callback.
          Thread other = new Thread(() -> {
            callsEverythingHarmless(n1);
            end(n1, last);
            called.countDown();
          });
          other.start();
          Latches.await(called);
          end(n1, last);
        }
      });
      n1.join();
      Latches.await(called);
      await("it is over").until(() -> last.equals("leave") ? n1.state() == NodeState.LEFT
          : threadNames(n1).isEmpty());
      n1.close();
      await("its threads end").until(() -> threadNames(n1).isEmpty());
    }
  }

  private static void end(ClusterMember member, String how) {
    if (how.equals("leave")) {
      member.leave();
    } else {
      member.close();
    }
  }

  @Test
  @Tag("realtime")
  void a_slow_listener_delays_no_heartbeat_and_misses_no_event() throws Exception {
    ClusterMember n1 = checks.start(plainMember(cluster, "n1").config(SHORT_LEASE));
    CountDownLatch slow = new CountDownLatch(1);
    checks.listener(n1).onEvent(event -> Latches.await(slow));
    CompletableFuture<MembershipView> joined = n1.join();
    awaitHeartbeats(cluster, "n1", 20);
    await("n1 is primary under a valid lease").until(() -> n1.isPrimary() && !n1.leaseLeft().isZero());
    await("the first callback has begun").until(() -> !checks.listener(n1).events().isEmpty());
    assertThat(joined).as("completes only after its callbacks").isNotDone();
    assertThat(checks.listener(n1).events()).hasSize(1);
    slow.countDown();
    joined.get(1, MINUTES);
    checks.listener(n1).await("joined n1");
    assertThat(checks.listener(n1).hadOverlappingCallbacks()).isFalse();
  }

  @Test
  @Tag("realtime")
  void an_exception_in_a_callback_does_not_affect_later_callbacks() throws Exception {
    List<Runnable> throwers = List.of(
        () -> {
          throw new IllegalStateException("injected failure");
        },
        () -> {
          throw new AssertionError("injected failure");
        },
        () -> {
          throw new StackOverflowError("injected failure");
        });
    AtomicInteger events = new AtomicInteger();
    ClusterMember n1 = checks.start(plainMember(cluster, "n1").config(SHORT_LEASE));
    checks.listener(n1).onEvent(event -> throwers.get(events.getAndIncrement() % throwers.size()).run());
    n1.join().get(1, MINUTES);
    awaitHeartbeats(cluster, "n1", 4);
    n1.leave().get(1, MINUTES);
    assertThat(checks.listener(n1).events()).contains("joined n1", "left n1");
    assertThat(events.get()).isGreaterThan(throwers.size());
  }

  @Test
  @Tag("realtime")
  void exceptions_from_metrics_do_not_affect_the_member() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    MemberMetrics metrics = new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        calls.incrementAndGet();
        throw new IllegalStateException("injected failure");
      }

      @Override
      public void event(String name) {
        calls.incrementAndGet();
        throw new AssertionError("injected failure");
      }
    };
    ClusterMember n1 = checks.start(plainMember(cluster, "n1").config(SHORT_LEASE).metrics(metrics));
    n1.join().get(1, MINUTES);
    long incarnation = nodeRecord(cluster.store(), n1).incarnation();
    awaitHeartbeats(cluster, "n1", 8);
    await("n1 is primary").until(n1::isPrimary);
    checks.listener(n1).await("joined n1");
    n1.leave().get(1, MINUTES);
    assertThat(nodeRecord(cluster.store(), n1)).isNull();
    assertThat(incarnation).as("it joined once").isEqualTo(2);
    assertThat(calls.get()).isGreaterThan(10);
  }

  @Test
  void futures_complete_on_the_listener_thread() throws Exception {
    CountDownLatch dependent = new CountDownLatch(1);
    ClusterMember n1 = checks.start(plainMember(cluster, "n1"));
    // Block the listener, so that the future cannot complete before the dependent stage is added.
    checks.listener(n1).onEvent(event -> Latches.await(dependent));
    AtomicReference<String> joinedOn = new AtomicReference<>();
    CompletableFuture<MembershipView> joined = n1.join();
    CompletableFuture<Void> then = joined.thenRun(() -> joinedOn.set(Thread.currentThread().getName()));
    dependent.countDown();
    then.get(1, MINUTES);
    assertThat(joinedOn.get()).isEqualTo("rollcall-" + cluster.name() + "-n1-listener");
    n1.leave().get(1, MINUTES);
    // A repeated leave completes immediately, often before the dependent stage is added.
    for (int i = 0; i < 200; i++) {
      AtomicReference<String> answeredOn = new AtomicReference<>();
      n1.leave().thenRun(() -> answeredOn.set(Thread.currentThread().getName())).get(1, MINUTES);
      assertThat(answeredOn.get())
          .isIn("rollcall-" + cluster.name() + "-n1-listener", Thread.currentThread().getName());
    }
  }

  @Test
  void no_event_or_future_is_lost_if_the_executor_rejects_tasks() throws Exception {
    ClusterMember n1 = cluster.start("n1", checks.with(builder -> builder.executor(task -> {
      throw new RejectedExecutionException("injected failure");
    }).leaveOnClose(Duration.ZERO))).member();
    n1.join().get(1, MINUTES);
    checks.listener(n1).await("joined n1");
    CompletableFuture<MembershipView> again = n1.join();
    again.get(1, MINUTES);
    cluster.node("n1").cutOff();
    CompletableFuture<Void> left = n1.leave();
    n1.close();
    assertThatThrownBy(() -> left.get(1, MINUTES)).isInstanceOf(CancellationException.class);
  }
}
