package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.Latches;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.dispatch.MemberExecutors;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.runtime.loop.ThreadScheduler;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/** Tests when {@code worker} blocks. The member's scheduler only records each wait, which so times out at once. */
@ParameterizedClass(name = "strict order: {0}")
@ValueSource(booleans = {false, true})
class FullBacklogTest {
  private static final int FULL = 10_000;
  private static final ActorId CART = ActorId.of("cart");
  private static final ActorId OTHER = ActorId.of("other");

  private final Queue<Runnable> opens = new ArrayDeque<>();
  private final Queue<Runnable> backlogs = new ArrayDeque<>();
  private final List<Wait> waits = new ArrayList<>();
  private final HookedLink link = new HookedLink(new MemoryStore());
  private final boolean isStrict;
  private final ManualMember n1;
  private Runnable duringWait = () -> {};
  private boolean isInLoop;

  private record Wait(CompletableFuture<?> end, Duration atMost) {}

  FullBacklogTest(boolean isStrict) {
    this.isStrict = isStrict;
    this.n1 = new ManualMember("n1", link, NOPLogger.NOP_LOGGER, this::environment);
  }

  private MemberEnvironment environment(MemberEnvironment all) {
    ThreadScheduler scheduler = (ThreadScheduler) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {ThreadScheduler.class}, (proxy, method, args) -> {
          if (!method.getName().equals("awaitUninterruptibly")) {
            return method.invoke(ThreadScheduler.SYSTEM, args);
          }
          waits.add(new Wait((CompletableFuture<?>) args[0], (Duration) args[1]));
          duringWait.run();
          return null;
        });
    MemberExecutors own = all.executors();
    MemberExecutors executors = new MemberExecutors(own.callbackExecutor(), own.actorExecutor(), own.workers(),
        purpose -> purpose == Purpose.HANDLERS ? backlogs::add : Runnable::run, own.spare(),
        new Supervisor(failure -> {}, scheduler), own.wake(), own.wakeTimer(), () -> isInLoop);
    return Environments.withFactory(new MemberEnvironment(all.code(), executors,
        all.options().withStrictHandlerOrder(isStrict)), (actor, fence) -> () -> {}, opens::add, Runnable::run);
  }

  @BeforeEach
  void beginToOpen() {
    ManualMember.join(n1);
    n1.advanceUntilDone(n1.driver().actors().activate(CART));
    n1.advanceUntilDone(n1.driver().actors().activate(OTHER));
  }

  private void beginToReopen(ActorId actor) {
    n1.advanceUntilDone(n1.driver().actors().deactivate(actor));
    n1.advanceUntilDone(n1.driver().actors().activate(actor));
  }

  private CompletableFuture<Object> worker() {
    return n1.driver().actors().worker(CART, Object.class);
  }

  private void request(int count) {
    request(CART, count);
  }

  private void request(ActorId actor, int count) {
    IntStream.range(0, count).forEach(i -> n1.driver().actors().worker(actor, Object.class));
  }

  private Thread requestOnAnotherThread(ActorId actor, int count) throws InterruptedException {
    Thread thread = Thread.ofPlatform().start(() -> request(actor, count));
    thread.join();
    return thread;
  }

  private static void run(Queue<Runnable> tasks) {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  @Test
  void a_call_waits_only_behind_10_000_requests_and_no_longer_than_the_step_timeout() {
    worker();
    run(opens);
    request(FULL - 1);
    assertThat(waits).isEmpty();

    CompletableFuture<Object> late = worker();

    assertThat(waits).map(Wait::atMost).containsExactly(ManualMember.CONFIG.stepTimeout());
    run(backlogs);
    assertThat(late).as("served despite the timeout").isCompleted();
  }

  @Test
  void the_requests_of_a_thread_count_over_all_workers() {
    request(OTHER, FULL - 2);
    worker();
    run(opens);
    worker();
    assertThat(waits).isEmpty();

    worker();

    assertThat(waits).hasSize(1);
  }

  @Test
  void the_requests_of_a_handler_do_not_count_for_its_thread() {
    worker().thenRun(() -> request(OTHER, FULL));
    run(opens);
    beginToReopen(OTHER);
    run(backlogs);
    request(OTHER, 1);
    run(opens);

    request(OTHER, 1);

    assertThat(waits).as("only strict order puts the call behind those of the handler").hasSize(isStrict ? 1 : 0);
  }

  @Test
  void the_requests_of_another_thread_count_only_if_the_call_would_queue_behind_them() throws InterruptedException {
    requestOnAnotherThread(OTHER, FULL);
    worker();
    run(opens);

    worker();
    assertThat(waits).isEmpty();
    request(OTHER, 1);
    assertThat(waits).hasSize(isStrict ? 1 : 0);
  }

  @Test
  void a_thread_with_a_stuck_worker_waits_only_for_its_backlog_at_the_worker_that_it_calls() {
    CountDownLatch isStuck = new CountDownLatch(1);
    CountDownLatch mayEnd = new CountDownLatch(1);
    worker();
    n1.driver().actors().worker(OTHER, Object.class).thenRun(() -> {
      isStuck.countDown();
      Latches.await(mayEnd);
    });
    request(OTHER, FULL);
    run(opens);
    duringWait = () -> {
      Thread.ofPlatform().start(backlogs.remove());
      Latches.await(isStuck);
    };

    try {
      assertThat(worker()).isCompleted();
      assertThat(worker()).isCompleted();
      assertThat(waits).singleElement().matches(wait -> wait.end().isDone());
    } finally {
      mayEnd.countDown();
    }
  }

  @Test
  void requests_stop_counting_once_they_are_cancelled_or_refused() {
    CompletableFuture<Object> cancelled = worker();
    request(FULL);
    run(opens);
    cancelled.cancel(false);
    beginToReopen(CART);
    run(backlogs);
    worker();
    run(opens);

    request(FULL - 1);
    assertThat(waits).isEmpty();
    worker();
    assertThat(waits).hasSize(1);
  }

  @Test
  void a_thread_is_not_retained_after_its_requests() throws InterruptedException {
    WeakReference<Thread> caller = new WeakReference<>(requestOnAnotherThread(CART, 2));

    run(opens);
    run(backlogs);

    await("the thread is collected").until(() -> {
      System.gc();
      return caller.refersTo(null);
    });
  }

  @Test
  void a_wait_ends_as_soon_as_one_request_has_been_taken() {
    CompletableFuture<Boolean> hadEnded = worker().thenApply(_ -> waits.get(0).end().isDone());
    run(opens);
    request(FULL - 1);
    duringWait = () -> {
      assertThat(waits.get(0).end()).isNotDone();
      run(backlogs);
    };

    worker();

    assertThat(hadEnded).isCompletedWithValue(true);
  }

  @Test
  void a_wait_ends_when_the_worker_closes() {
    worker();
    run(opens);
    request(FULL - 1);
    duringWait = () -> n1.advanceUntilDone(n1.driver().actors().deactivate(CART));

    worker();

    assertThat(waits).singleElement().matches(wait -> wait.end().isDone());
  }

  @Test
  void no_call_waits_while_the_worker_is_opening() {
    request(FULL + 2);

    assertThat(waits).isEmpty();
  }

  /** In strict order, a handler's own requests belong to the backlog that it is part of. */
  @Test
  void no_call_waits_on_a_thread_that_runs_the_steps_the_transactions_or_that_backlog() {
    CompletableFuture<Object> inHandler = worker().thenCompose(_ -> worker());
    request(FULL);
    run(opens);

    isInLoop = true;
    worker();
    isInLoop = false;
    List<CompletableFuture<Object>> inTransaction = new ArrayList<>();
    link.onBegin(() -> inTransaction.add(worker()));
    n1.driver().actors().locate(CART);
    run(backlogs);

    assertThat(waits).isEmpty();
    assertThat(inHandler).isCompleted();
    assertThat(inTransaction).isNotEmpty();
  }
}
