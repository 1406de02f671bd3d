package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.NodeId;
import dev.rollcall.StaleFenceException;
import dev.rollcall.example.Scenario.Write;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.testkit.TestCluster;
import dev.rollcall.testkit.TestNode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** The samples of docs/actors.md under faults. {@link SamplesUnderFaultsTest} runs these methods. */
final class ActorScenarios {
  private static final int SHARDS = 4;
  private static final Bytes OFFSET = Bytes.utf8("offset");

  private ActorScenarios() {}

  private record Worker(ActorId shard, Fence fence) {}

  /** The sample has the default lease, so this takes about 20 seconds. */
  static void each_shard_gets_one_new_worker_and_the_fences_of_the_old_ones_fail(Scenario scenario) {
    List<TestNode> nodes = scenario.cluster.start(2);
    List<Worker> open = new CopyOnWriteArrayList<>();
    Set<ActorId> overlaps = ConcurrentHashMap.newKeySet();
    for (TestNode node : nodes) {
      ClusterMember member =
          scenario.adopt(node, PatternExamples.shards(node.store(), node.id(), SHARDS, (shard, fence) -> {
            open.stream().map(Worker::shard).filter(shard::equals).forEach(overlaps::add);
            Worker worker = new Worker(shard, fence);
            open.add(worker);
            return () -> open.removeIf(each -> each == worker);
          }));
      scenario.await(node + " has joined, and the first node runs all shards",
          () -> member.health().isReady() && open.size() == SHARDS);
    }
    List<Worker> old = List.copyOf(open);

    scenario.inject(nodes.get(0));
    scenario.await("each shard has one worker, a new one", () -> {
      List<Worker> now = List.copyOf(open);
      return now.size() == SHARDS && now.stream().map(Worker::shard).distinct().count() == SHARDS
          && now.stream().noneMatch(worker -> old.stream().anyMatch(each -> each == worker));
    });
    scenario.heal();

    if (scenario.fault == Fault.LEAVE) {
      assertThat(overlaps).as("shards with two open workers").isEmpty();
    }
    assertThat(old).allSatisfy(worker -> assertThatThrownBy(() -> scenario.cluster.store().run(worker.fence()::check))
        .isInstanceOf(StaleFenceException.class));
  }

  static void a_gateway_reaches_old_and_new_carts_and_a_late_request_is_fenced(Scenario scenario) {
    TestCluster cluster = scenario.cluster;
    cluster.start(2, (builder, store) -> builder.rebalance(false)
        .actorFactory((cart, fence) -> (PatternExamples.Cart) item -> scenario.write(store, fence)).start());
    ClusterMember gateway = cluster.start("gateway", (builder, store) -> builder.start()).member();
    Set<String> served = ConcurrentHashMap.newKeySet();
    List<NodeId> routes = new CopyOnWriteArrayList<>();
    Future<?> late = scenario.repeatUntil(scenario::isHeldUp, () -> {
      NodeId host = PatternExamples.hostOf(gateway, "cart-1");
      routes.add(host);
      PatternExamples.addItem(cluster.node(host.value()).member(), "cart-1", "tea").join();
    });
    scenario.awaitHeldUp();
    TestNode victim = cluster.node(routes.getLast().value());

    scenario.begin(victim);
    for (String cart : List.of("cart-1", "cart-2")) {
      scenario.repeatUntil(() -> served.contains(cart), () -> {
        TestNode host = cluster.node(PatternExamples.hostOf(gateway, cart).value());
        if (host == victim && !scenario.fault.isOutage()) {
          throw new IllegalStateException("the connection to " + host + " failed");
        }
        PatternExamples.addItem(host.member(), cart, "milk").join();
        served.add(cart);
      });
    }
    scenario.endOutage();
    scenario.await("both carts have served a request", () -> served.size() == 2);
    scenario.finishHeldUpWrite();

    scenario.await("the late request has ended", late::isDone);
    assertThat(scenario.writes()).noneMatch(Write::wasHeldUp);
    assertThat(gateway.actors().count()).isZero();
  }

  static void the_offset_of_a_loop_never_goes_backwards_and_only_a_handover_writes_a_checkpoint(Scenario scenario) {
    List<LoopWorker> workers = new CopyOnWriteArrayList<>();
    AtomicInteger checkpoints = new AtomicInteger();
    TestCluster.Application application = (builder, store) -> builder.requiredActors(List.of(ActorId.of("shard")))
        .rebalance(false).actorFactory((shard, fence) -> {
          LoopWorker worker = new LoopWorker(nextRecord(scenario, store, fence), () -> {
            store.run(fence::check);
            checkpoints.incrementAndGet();
          });
          workers.add(worker);
          return worker;
        }).start();
    TestNode host = scenario.cluster.start("n1", application);
    scenario.awaitHeldUp();
    scenario.cluster.start("n2", application);

    scenario.inject(host);
    if (scenario.fault == Fault.LEAVE) {
      scenario.resume(); // The handover waits for the step.
    }
    scenario.await("a successor has processed three records", () -> workers.size() > 1 && scenario.laterWrites() >= 3);
    scenario.finishHeldUpWrite();
    scenario.await("the old loop has ended", workers.get(0).completion().toCompletableFuture()::isDone);
    long before = scenario.laterWrites();
    scenario.await("the successor continues", () -> scenario.laterWrites() > before);

    List<Write> writes = scenario.writes();
    assertThat(writes).extracting(Write::value).as("the offsets").isSorted();
    assertThat(writes.stream().anyMatch(Write::wasHeldUp)).as("the old loop's last step has committed")
        .isEqualTo(scenario.fault == Fault.LEAVE);
    assertThat(checkpoints).hasValue(scenario.fault == Fault.LEAVE ? 1 : 0);
  }

  /** Returns a step that resumes at the stored offset, and overwrites it without reading it again. */
  private static Runnable nextRecord(Scenario scenario, Store store, Fence fence) {
    Bytes stored = store.call(transaction -> transaction.get(OFFSET));
    AtomicLong offset = new AtomicLong(stored == null ? 0 : stored.littleEndianLong());
    return () -> {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
      long next = offset.incrementAndGet();
      scenario.write(store, fence, transaction -> {
        transaction.set(OFFSET, Bytes.littleEndian(next));
        return next;
      });
    };
  }
}
