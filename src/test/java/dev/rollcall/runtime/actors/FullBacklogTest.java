package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.dispatch.MemberExecutors;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.runtime.loop.ThreadScheduler;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Tests when {@code worker} blocks. The member's scheduler only records each wait, which so times out at once. */
class FullBacklogTest {
  private static final int FULL = 10_000;
  private static final ActorId CART = ActorId.of("cart");

  private final Queue<Runnable> opens = new ArrayDeque<>();
  private final Queue<Runnable> backlogs = new ArrayDeque<>();
  private final List<Wait> waits = new ArrayList<>();
  private final HookedLink link = new HookedLink(new MemoryStore());
  private final ManualMember n1 = new ManualMember("n1", link, NOPLogger.NOP_LOGGER, this::environment);
  private Runnable duringWait = () -> {};
  private boolean isInLoop;

  private record Wait(CompletableFuture<?> end, Duration atMost) {}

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
    // In strict order, a handler's own requests belong to the backlog that it is part of.
    return Environments.withFactory(new MemberEnvironment(all.code(), executors,
        all.options().withStrictHandlerOrder(true)), (actor, fence) -> () -> {}, opens::add, Runnable::run);
  }

  @BeforeEach
  void beginToOpen() {
    ManualMember.join(n1);
    n1.advanceUntilDone(n1.driver().actors().activate(CART));
  }

  private CompletableFuture<Object> worker() {
    return n1.driver().actors().worker(CART, Object.class);
  }

  private void request(int count) {
    IntStream.range(0, count).forEach(i -> worker());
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
  void a_wait_ends_as_soon_as_one_request_has_been_taken() {
    CompletableFuture<Boolean> hadEnded = worker().thenApply(any -> waits.get(0).end().isDone());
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

  @Test
  void no_call_waits_on_a_thread_that_runs_the_steps_the_transactions_or_that_backlog() {
    CompletableFuture<Object> inHandler = worker().thenCompose(any -> worker());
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
