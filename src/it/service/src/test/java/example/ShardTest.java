package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rollcall.ActorId;
import dev.rollcall.ActorWorker.CloseReason;
import dev.rollcall.Fence;
import dev.rollcall.MembershipConfig;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.Bytes;
import dev.rollcall.testkit.StoreLink;
import dev.rollcall.testkit.TestCluster;
import dev.rollcall.testkit.TestNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests how a shard's worker shuts down. Most tests create and close the worker directly, but use the fence that the
 * factory of a real member received.
 */
@Timeout(60)
class ShardTest {
  private static final ActorId ID = Shard.ALL.get(0);

  private final TestCluster cluster = new TestCluster(MembershipConfig.DEFAULT);
  private TestNode node;
  private Shard shard;

  @BeforeEach
  void open() {
    CompletableFuture<Fence> received = new CompletableFuture<>();
    node = cluster.start("n1", (builder, store) -> builder.actorFactory((id, fence) -> {
      received.complete(fence);
      return () -> {};
    }).start());
    node.member().actors().activate(ID).join();
    shard = new Shard(node.store(), "orders", ID, received.join());
    cluster.await("the shard has begun to work", () -> shard.rounds() > 0);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void a_shard_that_is_handed_over_saves_all_its_completed_work_in_a_final_checkpoint() {
    shard.close(CloseReason.HANDOVER);
    assertEquals(shard.rounds(), checkpoint());
  }

  @Test
  void a_shard_whose_host_has_lost_ownership_stops_without_a_final_checkpoint() throws Exception {
    shard.close(CloseReason.LOST);
    shard.completion().toCompletableFuture().get();
    assertEquals(shard.rounds() / 10 * 10, checkpoint());
  }

  @Test
  void an_exception_in_the_work_loop_of_a_shard_fails_its_completion_future() {
    node.member().actors().deactivate(ID).join(); // Makes the fence of the next checkpoint fail.
    ExecutionException failure = assertThrows(ExecutionException.class, shard.completion().toCompletableFuture()::get);
    assertInstanceOf(StaleFenceException.class, failure.getCause());
  }

  @Test
  void a_checkpoint_that_an_outage_has_delayed_does_not_overwrite_those_of_the_next_worker() {
    try (TestCluster own = new TestCluster(); StoreLink slow = new StoreLink(own.store())) {
      List<Shard> workers = new CopyOnWriteArrayList<>();
      TestNode host = own.start("n1", (builder, store) -> builder.requiredActors(List.of(ID))
          .actorFactory((id, fence) -> {
            Shard worker = new Shard(workers.isEmpty() ? slow : store, "orders", id, fence);
            workers.add(worker);
            return worker;
          }).start());
      own.await("a worker is open", () -> !workers.isEmpty());
      Shard old = workers.get(0);
      CompletableFuture<?> loop = old.completion().toCompletableFuture();
      slow.hang();
      own.await("its checkpoint hangs", () -> loop.isDone() || old.rounds() > 0 && old.rounds() % 10 == 0);
      host.cutOff();
      own.await("the lease has expired", () -> host.member().leaseLeft().isZero());
      host.heal();
      own.await("the next worker is ahead", () -> checkpoint(own) > old.rounds());

      slow.heal();
      own.await("the old loop has ended", loop::isDone);
      assertTrue(checkpoint(own) > old.rounds(), "the checkpoint went backwards");
    }
  }

  private long checkpoint() {
    return checkpoint(cluster);
  }

  private static long checkpoint(TestCluster cluster) {
    Bytes saved = cluster.store().call(transaction -> transaction.get(Bytes.utf8("orders/counts/" + ID)));
    return saved == null ? 0 : saved.littleEndianLong();
  }
}
