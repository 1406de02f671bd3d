package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.rollcall.ActorId;
import dev.rollcall.ActorWorker.CloseReason;
import dev.rollcall.Actors;
import dev.rollcall.MembershipConfig;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.Bytes;
import dev.rollcall.testkit.TestCluster;
import dev.rollcall.testkit.TestNode;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests how a shard's worker shuts down. The test creates and closes the worker directly, but uses the fencing token of
 * a real member.
 */
@Timeout(60)
class ShardTest {
  private static final ActorId ID = Shard.ALL.get(0);

  private final TestCluster cluster = new TestCluster(MembershipConfig.DEFAULT);
  private TestNode node;
  private Shard shard;

  @BeforeEach
  void open() {
    node = cluster.start(1).get(0);
    Actors actors = node.member().actors();
    actors.activate(ID).join();
    shard = new Shard(node.store(), "orders", ID, actors.fence(ID).orElseThrow());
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

  private long checkpoint() {
    Bytes saved = cluster.store().call(transaction -> transaction.get(Bytes.utf8("orders/counts/" + ID)));
    return saved == null ? 0 : saved.littleEndianLong();
  }
}
