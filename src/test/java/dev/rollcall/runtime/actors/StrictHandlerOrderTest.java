package dev.rollcall.runtime.actors;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.Latches;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests {@code strictHandlerOrder(true)} on real threads, with a first handler that the test holds up. */
class StrictHandlerOrderTest {
  private static final ActorId CART = ActorId.of("cart");

  private final CountDownLatch mayOpen = new CountDownLatch(1);
  private final CountDownLatch isHandling = new CountDownLatch(1);
  private final CountDownLatch mayReturn = new CountDownLatch(1);
  private final ClusterMember member = ClusterMember.builder("strict", NodeId.of("n1"), new MemoryStore())
      .config(TestMembers.LONG_LEASE).warmUp(false).strictHandlerOrder(true).actorFactory((actor, fence) -> {
        mayOpen.await();
        return () -> {};
      }).leaveOnClose(Duration.ZERO).start();

  @AfterEach
  void close() {
    mayReturn.countDown();
    member.close();
  }

  private CompletableFuture<Object> worker() {
    return member.actors().worker(CART, Object.class);
  }

  private CompletableFuture<Void> holdUpFirstHandler(Runnable rest) throws Exception {
    member.join().get(1, MINUTES);
    member.actors().activate(CART).get(1, MINUTES);
    CompletableFuture<Void> handled = worker().thenRun(() -> {
      isHandling.countDown();
      Latches.await(mayReturn);
      rest.run();
    });
    mayOpen.countDown();
    Latches.await(isHandling);
    return handled;
  }

  @Test
  void requests_for_an_open_worker_queue_behind_its_backlog_until_that_has_ended() throws Exception {
    List<Integer> served = new CopyOnWriteArrayList<>();
    holdUpFirstHandler(() -> served.add(0));

    IntStream.range(1, 20).forEach(i -> worker().thenRun(() -> served.add(i)));
    mayReturn.countDown();

    await("all are served").until(() -> served.size() == 20);
    assertThat(served).isSorted();
    await("a request no longer waits").until(() -> worker().isDone());
  }

  @Test
  void a_request_of_another_thread_queues_behind_the_backlog_too() throws Exception {
    holdUpFirstHandler(() -> {});

    CompletableFuture<Object> behind =
        CompletableFuture.supplyAsync(this::worker, task -> new Thread(task).start()).get(1, MINUTES);

    assertThat(behind).isNotDone();
    mayReturn.countDown();
    assertThat(behind.get(1, MINUTES)).isNotNull();
  }

  @Test
  void a_backlog_does_not_hold_up_another_actor() throws Exception {
    CompletableFuture<Void> first = holdUpFirstHandler(() -> {});
    ActorId other = ActorId.of("other");

    member.actors().activate(other);

    assertThat(member.actors().worker(other, Object.class).get(1, MINUTES)).isNotNull();
    assertThat(first).isNotDone();
  }

  @Test
  void a_handler_gets_its_own_worker_at_once() throws Exception {
    mayReturn.countDown();

    holdUpFirstHandler(() -> assertThat(worker()).isCompleted()).get(1, MINUTES);
  }

  @Test
  void a_handler_that_waits_for_a_request_behind_it_fails_instead_of_deadlocking() throws Exception {
    AtomicReference<CompletableFuture<Object>> behind = new AtomicReference<>();
    CompletableFuture<Void> first = holdUpFirstHandler(() -> behind.get().join());

    behind.set(worker());
    mayReturn.countDown();

    assertThatThrownBy(() -> first.get(1, MINUTES)).hasCauseInstanceOf(IllegalStateException.class);
    assertThat(behind.get().get(1, MINUTES)).isNotNull();
  }

  @Test
  void a_blocked_handler_of_a_closed_worker_holds_up_neither_refusals_nor_the_next_worker() throws Exception {
    CompletableFuture<Void> first = holdUpFirstHandler(() -> {});
    CompletableFuture<Object> behind = worker();

    member.actors().deactivate(CART).get(1, MINUTES);
    assertThatThrownBy(() -> behind.get(1, MINUTES)).hasCauseInstanceOf(ActorRefusedException.class);
    member.actors().activate(CART).get(1, MINUTES);

    assertThat(worker().get(1, MINUTES)).isNotNull();
    assertThat(first).isNotDone();
  }

  @Test
  void a_handler_does_not_inherit_the_interrupt_of_the_one_before() throws Exception {
    holdUpFirstHandler(() -> Thread.currentThread().interrupt());
    CompletableFuture<Boolean> isInterrupted = worker().thenApply(_ -> Thread.interrupted());

    mayReturn.countDown();

    assertThat(isInterrupted.get(1, MINUTES)).isFalse();
  }
}
