package dev.rollcall.runtime.actors;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.awaitActive;
import static dev.rollcall.runtime.TestMembers.join;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static dev.rollcall.runtime.TestMembers.threadNames;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.Latches;
import dev.rollcall.runtime.MemberChecks;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.TestCluster;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests members with an actor factory on real threads. */
@Tag("realtime")
class ActorFactoryOnThreadsTest {
  private static final int OPENING_THREADS = 16;
  private static final int CLOSING_THREADS = 64;

  private final TestCluster cluster = new TestCluster(MEDIUM_LEASE);
  private final MemberChecks checks = new MemberChecks();
  private final Set<ActorId> open = ConcurrentHashMap.newKeySet();
  private final CountDownLatch end = new CountDownLatch(1);

  @AfterEach
  void close() {
    end.countDown();
    try (cluster) {
      checks.close();
    }
  }

  private AutoCloseable open(ActorId actor, Fence fence) {
    open.add(actor);
    return () -> open.remove(actor);
  }

  private ClusterMember joined(String id, UnaryOperator<ClusterMember.Builder> options) {
    return cluster.start(id, checks.with(options)).member();
  }

  private static void activate(ClusterMember member, String prefix, int count) throws Exception {
    CompletableFuture.allOf(IntStream.range(0, count)
        .mapToObj(i -> member.actors().activate(ActorId.of(prefix + i))).toArray(CompletableFuture[]::new))
        .get(1, MINUTES);
  }

  @Test
  void no_actor_runs_on_two_hosts_at_once_when_its_host_is_cut_off_from_the_store() throws Exception {
    Set<ActorId> moved = ConcurrentHashMap.newKeySet();
    Set<ActorId> openTwice = ConcurrentHashMap.newKeySet();
    joined("n2", builder -> builder.actorFactory((shard, fence) -> {
      if (open.contains(shard)) {
        openTwice.add(shard);
      }
      moved.add(shard);
      return () -> {};
    }));
    ClusterMember n1 = joined("n1", builder -> builder.actorFactory(this::open).rebalance(false));
    activate(n1, "shard-", 32);
    await("all are open at n1").until(() -> open.size() == 32);

    cluster.node("n1").cutOff();

    await("all are open at n2").until(() -> moved.size() == 32);
    assertThat(openTwice).isEmpty();
  }

  @Test
  void actor_workers_close_on_lease_expiry_even_while_the_store_and_the_listener_and_the_factory_all_block()
      throws Exception {
    CountDownLatch blocked = new CountDownLatch(OPENING_THREADS);
    HookedLink link = new HookedLink(cluster.store());
    ClusterMember n1 = checks.start(plainMember(cluster, "n1", link).config(MEDIUM_LEASE).actorFactory((id, fence) -> {
      if (id.value().startsWith("slow-")) {
        blocked.countDown();
        end.await();
      }
      return open(id, fence);
    }));
    checks.listener(n1).onEvent(event -> {
      if (event.equals("leaseLost")) {
        Latches.await(end);
      }
    });
    join(n1);
    activate(n1, "shard-", 32);
    await("all are open").until(() -> open.size() == 32);
    activate(n1, "slow-", 100);
    Latches.await(blocked);

    link.pause();
    try {
      await("all are closed").until(() -> open, Set::isEmpty);
    } finally {
      link.resume();
    }

    end.countDown();
    await("all are open again").until(() -> open.size() == 132);
  }

  @Test
  void slow_workers_close_in_parallel_on_a_bounded_number_of_threads() throws Exception {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    CountDownLatch closing = new CountDownLatch(CLOSING_THREADS);
    Semaphore opening = new Semaphore(OPENING_THREADS);
    AtomicInteger excessOpens = new AtomicInteger();
    ClusterMember n1 = joined("n1", builder -> builder.config(MembershipConfig.DEFAULT).actorFactory((actor, fence) -> {
      if (opening.tryAcquire()) {
        Thread.sleep(1);
        opening.release();
      } else {
        excessOpens.incrementAndGet();
      }
      open.add(actor);
      return () -> {
        threads.add(Thread.currentThread());
        closing.countDown();
        end.await();
        open.remove(actor);
      };
    }));
    activate(n1, "shard-", 1_000);
    await("all are open").until(() -> open.size() == 1_000);
    assertThat(excessOpens).hasValue(0);

    cluster.node("n1").cutOff();
    Latches.await(closing);
    assertThat(threads).hasSize(CLOSING_THREADS);
    end.countDown();

    await("all are closed").until(open::isEmpty);
    n1.close();
    await("its threads end").until(() -> threadNames(n1), List::isEmpty);
  }

  @Test
  void actor_workers_are_created_and_closed_on_the_actor_executor_if_one_is_configured() throws Exception {
    ExecutorService own = Executors.newSingleThreadExecutor(task -> new Thread(task, "own"));
    Queue<String> threads = new ConcurrentLinkedQueue<>();
    ClusterMember n1 = joined("n1", b -> b.config(LONG_LEASE).actorExecutor(own).actorFactory((id, fence) -> {
      threads.add("open on " + Thread.currentThread().getName());
      return () -> threads.add("close on " + Thread.currentThread().getName());
    }));
    activate(n1, "shard-", 1);
    await("it is open").until(() -> !threads.isEmpty());

    n1.close();
    own.shutdown();

    assertThat(threads).containsOnly("open on own", "close on own");
  }

  @Test
  void all_actors_are_placed_on_the_only_member_that_has_an_actor_factory() throws Exception {
    ClusterMember n1 = joined("n1", builder -> builder.config(LONG_LEASE));
    ClusterMember n2 = joined("n2", builder -> builder.config(LONG_LEASE).actorFactory(this::open));
    awaitActive(n1, 2);

    for (int i = 0; i < 4; i++) {
      assertThat(n1.actors().place(ActorId.of("shard-" + i)).get(1, MINUTES).host().node()).isEqualTo(n2.node());
    }
  }

  @Test
  void starting_a_member_fails_if_it_has_an_actor_factory_but_actor_hosting_is_disabled() {
    ClusterMember.Builder builder = ClusterMember.builder("test", NodeId.of("n1"), new MemoryStore())
        .actorFactory((actor, fence) -> () -> {}).hostsActors(false);

    assertThatThrownBy(builder::start).isInstanceOf(IllegalStateException.class).hasMessageContaining("hostsActors");
  }
}
