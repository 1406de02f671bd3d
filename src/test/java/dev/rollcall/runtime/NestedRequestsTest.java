package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.LeaderInfo;
import dev.rollcall.NodeId;
import dev.rollcall.store.memory.MemoryStore;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests requests that stages and workers make and wait for. */
class NestedRequestsTest {
  private static final ActorId OTHER = ActorId.of("other");

  private final CompletableFuture<Optional<LeaderInfo>> leaderAtClose = new CompletableFuture<>();
  private final GatedMember gated = new GatedMember(builder().actorFactory((actor, fence) -> openWorker()));
  private final ClusterMember member = gated.member();
  private final Actors actors = member.actors();

  @BeforeEach
  void join() throws Exception {
    Await.result(member.join());
  }

  @AfterEach
  void close() {
    gated.close();
  }

  @Test
  void a_final_callback_can_read_the_leader() throws Exception {
    Await.result(start(OTHER));
    member.close();

    assertThat(leaderAtClose).isCompletedWithValue(Optional.empty());
  }

  private CompletableFuture<AutoCloseable> start(ActorId actor) {
    actors.activate(actor);
    return actors.worker(actor, AutoCloseable.class);
  }

  private AutoCloseable openWorker() {
    actors.locate(OTHER).join();
    return () -> leaderAtClose.complete(member.election("e").leader().join());
  }

  private static ClusterMember.Builder builder() {
    return ClusterMember.builder("nested", NodeId.of("n1"), new MemoryStore()).config(TestMembers.LONG_LEASE)
        .warmUp(false);
  }
}
