package dev.rollcall.runtime.actors;

import static dev.rollcall.runtime.ManualMember.CONFIG;
import static dev.rollcall.runtime.ManualMember.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.Complaint;
import dev.rollcall.Election;
import dev.rollcall.MemberHealth;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Tests a member whose workers open late, or never return from {@code close}. Runs in virtual time. */
class BlockedWorkersTest {
  private static final ActorId CART = ActorId.of("cart");
  private static final Duration STEP = Duration.ofMillis(100);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration LIMIT = SETTINGS.drainTimeout().plus(CONFIG.leaseDuration());

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final Queue<Runnable> opens = new ArrayDeque<>();
  private final Queue<Runnable> handlers = new ArrayDeque<>();
  private final List<ActorId> opened = new ArrayList<>();
  private final List<Thread> closing = new ArrayList<>();
  private final Semaphore hanging = new Semaphore(0);
  private final CompletableFuture<Void> repaired = new CompletableFuture<>();
  private Runnable duringOpen = () -> {};
  private final ManualMember n1 = new ManualMember("n1", link, NOPLogger.NOP_LOGGER,
      all -> Environments.withExecutor(
          Environments.withFactory(Environments.withActors(all, List.of(), Optional.of(START_TIMEOUT)),
              (actor, fence) -> open(actor), opens::add, this::closeOnThread),
          Purpose.HANDLERS, handlers::add));
  private final Actors actors = n1.driver().actors();

  private AutoCloseable open(ActorId actor) {
    opened.add(actor);
    duringOpen.run();
    return () -> {
      hanging.release();
      repaired.join();
    };
  }

  private void closeOnThread(Runnable task) {
    closing.add(new Thread(task));
    closing.getLast().start();
  }

  private static void runAll(Queue<Runnable> tasks) {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  @BeforeEach
  void join() {
    ManualMember.join(n1);
  }

  @AfterEach
  void repair() throws InterruptedException {
    repaired.complete(null);
    for (Thread thread : closing) {
      thread.join();
    }
  }

  private void hangCloses(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      ActorId actor = ActorId.of("hung" + i);
      n1.advanceUntilDone(actors.activate(actor));
      runAll(opens);
      actors.deactivate(actor);
      hanging.acquire();
    }
  }

  private MemberHealth health() {
    return n1.driver().health();
  }

  @Test
  void a_member_that_is_asked_to_leave_opens_no_queued_worker_and_does_not_wait_for_it() {
    n1.advanceUntilDone(actors.activate(CART));
    CompletableFuture<Void> left = n1.driver().leave();

    runAll(opens);

    assertThat(ManualMember.timeUntil(left::isDone, STEP, n1)).isLessThan(SETTINGS.pollInterval());
    assertThat(opened).isEmpty();
  }

  @Test
  void requests_that_wait_for_a_worker_reach_it_in_call_order_on_one_thread_of_their_own_quota() {
    n1.advanceUntilDone(actors.activate(CART));
    List<Integer> served = new ArrayList<>();
    IntStream.range(0, 200).forEach(i -> actors.worker(CART, Object.class).thenRun(() -> served.add(i)));

    runAll(opens);
    assertThat(handlers).hasSize(1);
    runAll(handlers);

    assertThat(served).hasSize(200).isSorted();
  }

  @Test
  void a_request_for_an_open_worker_waits_only_for_the_earlier_ones_of_its_thread() {
    n1.advanceUntilDone(actors.activate(CART));
    actors.worker(CART, Object.class);
    runAll(opens);

    CompletableFuture<Object> later = actors.worker(CART, Object.class);
    n1.advance(CONFIG.leaseDuration());

    assertThat(later).isNotDone();
    assertThat(onAnotherThread(() -> actors.worker(CART, Object.class))).isCompleted();
    runAll(handlers);
    assertThat(later).isCompleted();
    assertThat(actors.worker(CART, Object.class)).isCompleted();
  }

  private static <T> T onAnotherThread(Supplier<T> call) {
    return CompletableFuture.supplyAsync(call, task -> new Thread(task).start()).join();
  }

  @Test
  void a_cancelled_request_does_not_let_a_later_one_overtake() {
    n1.advanceUntilDone(actors.activate(CART));
    List<Integer> served = new ArrayList<>();
    actors.worker(CART, Object.class).thenRun(() -> served.add(1));
    runAll(opens);

    actors.worker(CART, Object.class).cancel(false);
    actors.worker(CART, Object.class).thenRun(() -> served.add(3));
    runAll(handlers);

    assertThat(served).containsExactly(1, 3);
  }

  /** The test's thread serves every backlog, as one thread of the pool may. */
  @Test
  void the_request_of_a_handler_does_not_wait_for_unrelated_ones_of_the_thread_that_runs_it() {
    ActorId other = ActorId.of("other");
    n1.advanceUntilDone(actors.activate(CART));
    n1.advanceUntilDone(actors.activate(other));
    CompletableFuture<Boolean> isServedAtOnce =
        actors.worker(CART, Object.class).thenApply(cart -> actors.worker(other, Object.class).isDone());
    actors.worker(other, Object.class);

    runAll(opens);
    runAll(handlers);

    assertThat(isServedAtOnce).isCompletedWithValue(true);
  }

  @Test
  void a_handler_may_wait_for_the_stage_of_an_earlier_request_but_not_for_a_later_request() {
    n1.advanceUntilDone(actors.activate(CART));
    CompletableFuture<Object> earlier = actors.worker(CART, Object.class).thenCompose(_ -> new CompletableFuture<>());
    List<CompletableFuture<Object>> later = new ArrayList<>();
    CompletableFuture<Void> handled = actors.worker(CART, Object.class).thenRun(() -> {
      assertThatThrownBy(() -> earlier.get(0, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
      assertThatIllegalStateException().isThrownBy(() -> later.get(0).get(0, TimeUnit.SECONDS))
          .withMessageContaining("a handler of cart waits for a request that is queued behind it");
    });
    later.add(actors.worker(CART, Object.class));

    runAll(opens);
    runAll(handlers);

    assertThat(handled).isCompleted();
    assertThat(later.get(0)).isCompleted();
  }

  @Test
  void a_worker_that_opens_after_its_timeout_is_closed_on_a_thread_for_closing() throws InterruptedException {
    duringOpen = () -> n1.advance(START_TIMEOUT.plus(STEP));
    n1.advanceUntilDone(actors.activate(CART));

    opens.remove().run();
    hanging.acquire();
    n1.advance(CONFIG.leaseDuration().plus(STEP));

    assertThat(closing).hasSize(1);
    assertThat(health().complaints().toString()).contains("the application has been in the close of cart");
  }

  @Test
  void a_member_with_one_thread_left_to_close_workers_stays_ready() throws InterruptedException {
    hangCloses(Purpose.CLOSE.quota() - 1);
    n1.advance(LIMIT);

    assertThat(health().isReady()).isTrue();
    assertThat(health().needsRestart()).isFalse();
  }

  @Test
  void a_member_that_cannot_close_workers_takes_no_work_and_needs_a_restart_until_a_close_returns()
      throws InterruptedException {
    hangCloses(Purpose.CLOSE.quota());
    n1.advance(LIMIT);
    assertThat(health().needsRestart()).isTrue();
    assertThat(health().isReady()).isFalse();
    assertThat(health().complaints()).contains(
        new Complaint(Complaint.Code.CANNOT_STOP, "all 64 threads named -close are blocked in your code"));

    Election reports = n1.driver().election("reports");
    reports.campaign();
    n1.advanceUntilDone(actors.activate(CART));
    runAll(opens);
    n1.advance(CONFIG.leaseDuration());
    assertThat(opened).doesNotContain(CART);
    assertThat(reports.isLeader()).isFalse();

    repair();
    ManualMember.timeUntil(() -> {
      runAll(opens);
      return opened.contains(CART) && reports.isLeader();
    }, STEP, n1);
    assertThat(health().isReady()).isTrue();
  }

  @Test
  void other_members_place_no_actors_on_a_member_that_cannot_close_workers() throws InterruptedException {
    hangCloses(Purpose.CLOSE.quota());
    n1.advance(LIMIT);
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);

    assertThat(Hosts.place(n2, "shard", 4)).containsOnly("n2");
  }

  @Test
  void closes_that_block_during_an_outage_cause_no_restart() throws InterruptedException {
    hangCloses(Purpose.CLOSE.quota());
    link.cut();
    n1.advance(LIMIT.multipliedBy(2));

    assertThat(health().needsRestart()).isFalse();
  }
}
