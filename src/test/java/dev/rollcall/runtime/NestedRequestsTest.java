package dev.rollcall.runtime;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.LeaderInfo;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests requests that stages and workers make and wait for. */
class NestedRequestsTest {
  private static final ActorId OTHER = ActorId.of("other");

  private final CompletableFuture<Optional<LeaderInfo>> leaderAtClose = new CompletableFuture<>();
  private final ClusterMember member =
      builder().actorFactory((actor, fence) -> openWorker()).leaveOnClose(Duration.ZERO).start();
  private final Actors actors = member.actors();

  @BeforeEach
  void join() throws Exception {
    member.join().get(1, MINUTES);
  }

  @AfterEach
  void close() {
    member.close();
  }

  @Test
  void a_final_callback_can_read_the_leader() throws Exception {
    start(OTHER).get(1, MINUTES);
    member.close();

    assertThat(leaderAtClose).isCompletedWithValue(Optional.empty());
  }

  /** The extra thread does not help here, so a timed wait must run transactions, although one can outlast it. */
  @Test
  void stages_may_wait_with_a_timeout_while_the_strategy_blocks_the_last_request_thread() throws Exception {
    int count = Purpose.ACTORS.quota() - 1;
    CountDownLatch allThreadsBusy = new CountDownLatch(count + 1);
    CountDownLatch answered = new CountDownLatch(count);
    try (GatedMember other = new GatedMember(builder().hostsActors(true).placement((candidates, loads) -> {
      allThreadsBusy.countDown();
      Latches.await(answered);
      return Map.of();
    }))) {
      other.member().join().get(1, MINUTES);
      Actors requests = other.member().actors();
      other.whileSuspended(() -> {
        requests.place(OTHER);
        IntStream.range(0, count).forEach(i -> requests.locate(OTHER).thenRun(() -> {
          allThreadsBusy.countDown();
          Latches.await(allThreadsBusy);
          assertThat(requests.locate(OTHER)).succeedsWithin(Duration.ofSeconds(20));
          answered.countDown();
        }));
      });

      Latches.await(answered);
    }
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
