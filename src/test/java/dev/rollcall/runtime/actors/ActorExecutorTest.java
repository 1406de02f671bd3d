package dev.rollcall.runtime.actors;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.runtime.MemberChecks;
import dev.rollcall.testkit.TestCluster;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that an actor executor opens the workers of different actors concurrently. */
class ActorExecutorTest {
  private static final List<ActorId> ACTORS = IntStream.range(0, 8).mapToObj(i -> ActorId.of("a" + i)).toList();

  private final TestCluster cluster = new TestCluster(LONG_LEASE);
  private final MemberChecks checks = new MemberChecks();
  private final ExecutorService threads = Executors.newFixedThreadPool(ACTORS.size());
  private final Queue<String> events = new ConcurrentLinkedQueue<>();
  private final CountDownLatch starting = new CountDownLatch(ACTORS.size());
  private final CountDownLatch mayStart = new CountDownLatch(1);

  @AfterEach
  void close() {
    mayStart.countDown();
    try (cluster) {
      checks.close();
    }
    threads.shutdown();
  }

  private AutoCloseable openSlowly(ActorId actor, Fence fence) throws InterruptedException {
    starting.countDown();
    mayStart.await();
    events.add("opened " + actor);
    return () -> events.add("closed " + actor);
  }

  @Test
  void an_open_that_waits_for_its_member_to_leave_gets_an_exception() throws Exception {
    CompletableFuture<ClusterMember> started = new CompletableFuture<>();
    CompletableFuture<Throwable> thrown = new CompletableFuture<>();
    ClusterMember member =
        cluster.start("n1", checks.with(builder -> builder.actorExecutor(threads).actorFactory((actor, fence) -> {
          thrown.complete(catchThrowable(() -> started.join().leave().join()));
          return () -> {};
        }))).member();
    started.complete(member);
    member.actors().activate(ACTORS.get(0)).join();
    assertThat(thrown.get(1, MINUTES)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void actors_start_in_parallel_on_their_executor_without_delaying_other_events() throws Exception {
    ClusterMember member = cluster
        .start("n1", checks.with(builder -> builder.actorFactory(this::openSlowly).actorExecutor(threads))).member();
    ACTORS.forEach(actor -> member.actors().activate(actor).join());
    starting.await();
    cluster.start("n2", checks);
    checks.listener(member).await("joined n2");
    assertThat(events).isEmpty();
    mayStart.countDown();
    member.leave().join();
    assertThat(events).as("leaving waits for all of them").hasSize(2 * ACTORS.size());
    for (ActorId actor : ACTORS) {
      assertThat(events).containsSubsequence("opened " + actor, "closed " + actor);
    }
  }
}
