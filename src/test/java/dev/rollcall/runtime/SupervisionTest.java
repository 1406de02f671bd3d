package dev.rollcall.runtime;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterMember;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.Placement;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.testkit.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that callbacks on real threads are isolated, and that a failed assertion in a callback fails the test. */
class SupervisionTest {
  private static final MembershipConfig LONG_LEASE = TestMembers.leaseOfMinutes(5);
  private static final InheritableThreadLocal<String> TENANT = new InheritableThreadLocal<>();

  private static List<ActorId> shards(int count) {
    return IntStream.range(0, count).mapToObj(i -> ActorId.of("shard" + i)).toList();
  }

  /** Starts a member and triggers its callbacks. Callbacks of the given kind (or "all") run the given code. */
  private static void invokeCallbacks(TestCluster cluster, String kind, Runnable code, Runnable afterStart) {
    Consumer<String> in = name -> {
      if (kind.equals(name) || kind.equals("all")) {
        code.run();
      }
    };
    Function<String, MembershipListener> listener = name -> new MembershipListener() {
      @Override
      public void viewChanged(MembershipView before, MembershipView after) {
        in.accept(name);
      }
    };
    ClusterMember member = cluster.start("n1", (builder, store) -> builder.listener(listener.apply("listener"))
        .placement((candidates, loads) -> {
          in.accept("strategy");
          return new LeastLoaded().choose(candidates, loads);
        }).actorFactory((shard, fence) -> {
          in.accept("open");
          return () -> in.accept("close");
        }).drain(() -> CompletableFuture.runAsync(() -> in.accept("drain"), Runnable::run)).start()).member();
    cluster.observe(listener.apply("observer"));
    cluster.awaitPrimary();
    afterStart.run();
    AtomicBoolean hasJobRun = new AtomicBoolean();
    member.election("job").whileLeading(() -> {
      in.accept("job");
      hasJobRun.set(true);
    });
    member.election("service").openWhileLeading(() -> {
      in.accept("service");
      return () -> in.accept("service close");
    });
    shards(100).forEach(member.actors()::place);
    cluster.await("the job has run", hasJobRun::get);
    cluster.awaitSettled();
    cluster.await("the member has left", member.leave()::isDone);
  }

  @Test
  void callbacks_begin_with_a_clear_interrupt_flag_and_the_context_of_the_thread_that_started_the_member() {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    List<String> seen = new CopyOnWriteArrayList<>();
    TENANT.set("starter");
    try (TestCluster cluster = new TestCluster(LONG_LEASE)) {
      invokeCallbacks(cluster, "all", () -> {
        Thread thread = Thread.currentThread();
        seen.add(thread.isInterrupted() + " " + TENANT.get() + " " + thread.getContextClassLoader());
        thread.interrupt();
        thread.setContextClassLoader(null);
      }, () -> TENANT.set("caller"));
    } finally {
      TENANT.remove();
    }

    assertThat(seen).hasSizeGreaterThan(200).containsOnly("false starter " + loader);
  }

  @ParameterizedTest
  @ValueSource(strings = {"listener", "strategy", "open", "close", "drain", "job", "service", "service close"})
  void an_assertion_that_fails_in_a_callback_fails_the_test(String kind) {
    AssertionError failure = new AssertionError("injected");

    assertThatThrownBy(() -> {
      try (TestCluster cluster = new TestCluster(LONG_LEASE)) {
        invokeCallbacks(cluster, kind, () -> {
          throw failure;
        }, () -> {});
      }
    }).isInstanceOf(AssertionError.class).cause().isSameAs(failure);
  }

  @ParameterizedTest
  @ValueSource(strings = {"close", "observer"})
  void the_test_cluster_records_callback_exceptions_other_than_assertion_errors_without_failing_the_test(String kind) {
    RuntimeException failure = new IllegalStateException("injected");
    try (TestCluster cluster = new TestCluster(LONG_LEASE)) {
      invokeCallbacks(cluster, kind, () -> {
        throw failure;
      }, () -> {});

      cluster.await("the failure is recorded", () -> cluster.failures().contains(failure));
    }
  }

  @Test
  void an_interrupted_leader_job_is_recorded_as_a_failure_only_if_its_member_is_still_the_leader() {
    InterruptedException early = new InterruptedException("injected");
    AtomicBoolean isRunning = new AtomicBoolean();
    try (TestCluster cluster = new TestCluster(LONG_LEASE)) {
      ClusterMember member = cluster.start(1).get(0).member();
      member.election("fails").whileLeading(() -> {
        throw early;
      });
      member.election("waits").whileLeading(() -> {
        isRunning.set(true);
        new CountDownLatch(1).await();
      });
      cluster.await("both jobs have run", () -> isRunning.get() && cluster.failures().contains(early));

      member.election("waits").resign().join();

      assertThat(cluster.failures()).containsExactly(early);
    }
  }

  @Test
  void blocked_callbacks_use_up_only_their_own_quota_of_threads() throws Exception {
    CountDownLatch testEnds = new CountDownLatch(1);
    Set<Thread> blocked = ConcurrentHashMap.newKeySet();
    Runnable block = () -> {
      blocked.add(Thread.currentThread());
      Latches.await(testEnds);
    };
    try (TestCluster cluster = new TestCluster(LONG_LEASE)) {
      ClusterMember member = cluster.start("n1", (builder, store) -> builder.requiredActors(shards(200))
          .actorFactory((shard, fence) -> block::run).start()).member();
      cluster.awaitSettled();
      assertThat(member.actors().count()).isEqualTo(200);
      shards(200).forEach(name -> member.election(name.value()).openWhileLeading(() -> {
        block.run();
        return () -> {};
      }));
      cluster.await("128 services block", () -> blocked.size() >= 128);
      List<ClusterLock.Held> locks = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        locks.add(member.lock("lock" + i).acquire());
        locks.get(i).lost().thenRun(block);
      }

      CompletableFuture<Void> left = member.leave();

      cluster.await("64 workers and 64 holders block too", () -> blocked.size() >= 256);
      member.lock("for a closing worker").acquire().close();
      assertThat(blocked).hasSize(256);
      testEnds.countDown();
      locks.forEach(ClusterLock.Held::close);
      left.get(1, MINUTES);
    }
  }

  @Test
  void a_continuation_of_a_worker_lookup_can_block_on_another_request_without_deadlock() {
    CountDownLatch mayOpen = new CountDownLatch(1);
    try (TestCluster cluster = new TestCluster(LONG_LEASE)) {
      Actors actors = cluster.start("n1", (builder, store) -> builder.actorFactory((shard, fence) -> {
        mayOpen.await();
        return () -> {};
      }).start()).member().actors();
      ActorId cart = ActorId.of("cart");
      actors.activate(cart).join();
      List<CompletableFuture<Placement>> handled = shards(16).stream()
          .map(other -> actors.worker(cart, AutoCloseable.class).thenApply(worker -> actors.place(other).join()))
          .toList();

      mayOpen.countDown();

      cluster.await("all handlers have returned", () -> handled.stream().allMatch(CompletableFuture::isDone));
      assertThat(handled).noneMatch(CompletableFuture::isCompletedExceptionally);
    }
  }

  @Test
  void the_lock_that_guards_ownership_state_is_not_reentrant_and_throws_on_nested_use() {
    Owner owner = new Owner(() -> new ClockReading(0, 0), () -> {}, null, failure -> {});

    assertThatThrownBy(() -> owner.change(() -> owner.change(() -> {}))).hasMessageContaining("not reentrant");
    assertThatThrownBy(() -> owner.change(() -> owner.read(() -> 0))).hasMessageContaining("not reentrant");
  }
}
