package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.testkit.TestCluster;
import dev.rollcall.testkit.TestNode;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link LoopWorker} on a member. */
class LoopWorkerTest {
  private final List<LoopWorker> workers = new CopyOnWriteArrayList<>();
  private final AtomicInteger checkpoints = new AtomicInteger();
  private final AtomicBoolean failsOnce = new AtomicBoolean();

  @Test
  @Tag("slow")
  void the_loop_worker_writes_a_checkpoint_when_its_member_leaves_gracefully() {
    // Use the default lease, which is long enough not to expire while the member leaves.
    try (TestCluster cluster = new TestCluster(MembershipConfig.DEFAULT)) {
      start(cluster).member().leave().join();
      assertThat(checkpoints).hasValue(1);
    }
  }

  @Test
  @Tag("realtime")
  void the_loop_worker_stops_without_writing_a_checkpoint_when_the_lease_expires() {
    try (TestCluster cluster = new TestCluster()) {
      start(cluster).cutOff();
      cluster.await("the loop has ended", workers.get(0).completion().toCompletableFuture()::isDone);
    }
    assertThat(checkpoints).hasValue(0);
  }

  @Test
  @Tag("realtime")
  void a_loop_worker_that_throws_is_restarted_and_writes_no_checkpoint() {
    failsOnce.set(true);
    try (TestCluster cluster = new TestCluster()) {
      start(cluster);
      cluster.await("the worker is reopened", () -> workers.size() > 1 && !cluster.failures().isEmpty());
      assertThat(cluster.failures()).extracting(Throwable::getMessage).containsExactly("a step failed");
      assertThat(checkpoints).hasValue(0);
    }
  }

  private TestNode start(TestCluster cluster) {
    TestNode node = cluster.start("n1",
        (builder, store) -> builder.requiredActors(List.of(ActorId.of("shard"))).actorFactory((shard, fence) -> {
          LoopWorker worker = new LoopWorker(this::step, checkpoints::incrementAndGet);
          workers.add(worker);
          return worker;
        }).start());
    cluster.await("a worker is open", () -> !workers.isEmpty());
    return node;
  }

  private void step() {
    if (failsOnce.getAndSet(false)) {
      throw new IllegalStateException("a step failed");
    }
    LockSupport.parkNanos(1_000_000);
  }
}
