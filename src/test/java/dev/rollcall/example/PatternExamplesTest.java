package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorRefusedException;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.RecordingLogger;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.TestCluster;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link PatternExamples}. */
class PatternExamplesTest {
  private final Store store = new MemoryStore();

  @Test
  @Tag("realtime")
  void a_periodic_job_runs_on_one_member_at_a_time() throws Exception {
    BlockingQueue<String> done = new LinkedBlockingQueue<>();
    ClusterMember n1 = Members.join(store, "n1");
    try (ClusterMember n2 = Members.join(store, "n2")) {
      PatternExamples.everyMinute(n1, fence -> done.add("n1 in term " + fence.token()));
      assertThat(done.poll(60, TimeUnit.SECONDS)).isEqualTo("n1 in term 1");
      PatternExamples.everyMinute(n2, fence -> done.add("n2 in term " + fence.token()));
      n1.leave().join();
      assertThat(done.poll(60, TimeUnit.SECONDS)).isEqualTo("n2 in term 2");
      assertThat(done).isEmpty();
    } finally {
      n1.close();
    }
  }

  @Test
  void each_shard_has_exactly_one_worker_until_the_members_close() throws Exception {
    Set<String> running = ConcurrentHashMap.newKeySet();
    CountDownLatch all = new CountDownLatch(10);
    List<ClusterMember> members = new CopyOnWriteArrayList<>();
    for (String node : List.of("n1", "n2")) {
      members.add(PatternExamples.shards(store, NodeId.of(node), 10, (shard, fence) -> {
        assertThat(running.add(shard.value())).as(shard + " runs twice").isTrue();
        all.countDown();
        return () -> running.remove(shard.value());
      }));
    }
    assertThat(all.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(running).hasSize(10);
    members.forEach(ClusterMember::close);
    assertThat(running).isEmpty();
  }

  @Test
  @Tag("realtime")
  void a_member_waits_for_a_lock_that_another_member_holds() throws Exception {
    List<String> done = new CopyOnWriteArrayList<>();
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      FutureTask<Boolean> other = new FutureTask<>(() -> {
        PatternExamples.withLock(n2, "invoices", next -> done.add("n2 with " + next.token()));
        return true;
      });
      PatternExamples.withLock(n1, "invoices", fence -> {
        new Thread(other).start();
        assertThatThrownBy(() -> other.get(200, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        done.add("n1 with " + fence.token());
      });
      other.get(60, TimeUnit.SECONDS);
      assertThat(done).containsExactly("n1 with 1", "n2 with 2");
    }
  }

  @Test
  @SuppressWarnings("try") // The test is about a member that is closed early.
  @Tag("realtime")
  void the_lock_of_a_closed_member_passes_to_another_member() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      List<Long> tokens = new CopyOnWriteArrayList<>();
      n1.election("lock-invoices").campaign().get(60, TimeUnit.SECONDS);
      n1.close();
      PatternExamples.withLock(n2, "invoices", fence -> tokens.add(fence.token()));
      assertThat(tokens).containsExactly(2L);
    }
  }

  @Test
  @SuppressWarnings("try") // The test is about a member that is closed early.
  @Tag("realtime")
  void a_job_running_under_a_lock_skips_its_remaining_steps_once_the_lock_is_lost() throws Exception {
    List<String> done = new CopyOnWriteArrayList<>();
    try (ClusterMember n1 = Members.join(store, "n1")) {
      List<Consumer<Fence>> steps = List.of(fence -> done.add("first"), fence -> n1.close(), fence -> done.add("last"));
      PatternExamples.runSteps(n1, steps.iterator());
      assertThat(done).containsExactly("first");
    }
  }

  @Test
  @Tag("realtime")
  void a_gateway_places_actors_on_other_members_and_hosts_none() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1");
        ClusterMember gateway = PatternExamples.gateway(store, NodeId.of("gateway"))) {
      assertThat(PatternExamples.hostOf(gateway, "cart-7")).isEqualTo(n1.node());
      assertThat(gateway.actors().count()).isZero();
    }
  }

  @Test
  void a_request_waits_for_its_actor_to_start_but_is_refused_if_the_node_does_not_host_the_actor() throws Exception {
    List<String> items = new CopyOnWriteArrayList<>();
    CompletableFuture<PatternExamples.Cart> cart = new CompletableFuture<>();
    try (ClusterMember host = PatternExamples.shards(store, NodeId.of("n1"), 0, (actor, fence) -> cart.get())) {
      host.join().join();
      assertThat(PatternExamples.hostOf(host, "cart-7")).isEqualTo(host.node());
      CompletableFuture<Void> request = PatternExamples.addItem(host, "cart-7", "tea");
      assertThatThrownBy(PatternExamples.addItem(host, "cart-8", "milk")::join)
          .hasCauseInstanceOf(ActorRefusedException.class);
      assertThat(request).isNotDone();
      cart.complete(items::add);
      request.get(60, TimeUnit.SECONDS);
      assertThat(items).containsExactly("tea");
    }
  }

  @Test
  @Tag("realtime")
  void a_scheduled_job_runs_once_per_period_even_if_a_second_node_attempts_it_later() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1"); ClusterMember n2 = Members.join(store, "n2")) {
      List<Long> runs = new CopyOnWriteArrayList<>();
      for (long tick : List.of(1L, 2L)) {
        for (ClusterMember member : List.of(n1, n2)) {
          PatternExamples.oncePerTick(member, store, tick, fence -> runs.add(tick));
          await("it is free").until(() -> member.election("lock-nightly").leader().join().isEmpty());
        }
      }
      assertThat(runs).containsExactly(1L, 2L);
    }
  }

  @Test
  void a_scheduled_job_logs_the_ticks_that_it_skips_because_a_clock_was_ahead() throws Exception {
    try (TestCluster cluster = new TestCluster(TestMembers.LONG_LEASE)) {
      ClusterMember member = cluster.start(1).get(0).member();
      RecordingLogger log = new RecordingLogger();
      List<Long> runs = new CopyOnWriteArrayList<>();
      for (long tick : List.of(1L, 3L, 2L, 3L, 4L)) {
        PatternExamples.oncePerTick(member, cluster.store(), tick, fence -> runs.add(tick), log);
        await("it is free").until(() -> member.election("lock-nightly").leader().join().isEmpty());
      }
      assertThat(runs).containsExactly(1L, 3L, 4L);
      assertThat(log.lines()).singleElement().asString().startsWith("WARN tick 2 is skipped").contains("tick 3");
    }
  }

  @Test
  void a_scheduled_job_that_throws_an_error_neither_ends_the_schedule_nor_records_its_tick() throws Exception {
    try (TestCluster cluster = new TestCluster(TestMembers.LONG_LEASE)) {
      ClusterMember member = cluster.start(1).get(0).member();
      List<String> runs = new CopyOnWriteArrayList<>();
      PatternExamples.oncePerTick(member, cluster.store(), 1, fence -> {
        runs.add("failed");
        throw new NoClassDefFoundError("a test's failure");
      });
      await("it is free").until(() -> member.election("lock-nightly").leader().join().isEmpty());
      PatternExamples.oncePerTick(member, cluster.store(), 1, fence -> runs.add("repeated"));
      assertThat(runs).containsExactly("failed", "repeated");
    }
  }

  @Test
  @Tag("realtime")
  void asynchronous_tasks_hold_the_lock_in_turn_and_a_failure_releases_it() throws Exception {
    try (ClusterMember n1 = Members.join(store, "n1")) {
      ClusterLock lock = n1.lock("a@example.org");
      PatternExamples.withLockAsync(lock, fence -> {
        throw new IllegalStateException("a test's failure");
      });
      List<CompletableFuture<Long>> terms = IntStream.range(0, 3)
          .mapToObj(i -> PatternExamples.withLockAsync(lock, fence -> CompletableFuture.supplyAsync(fence::token)))
          .toList();
      assertThat(terms).map(CompletableFuture::join).containsExactly(2L, 3L, 4L);
    }
  }
}
