package dev.rollcall.runtime;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.Placement;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what the stages of {@code place} may wait for when one cause fails many of those requests. */
class FailedBatchTest {
  private static final ActorId OTHER = ActorId.of("other");
  private static final int REQUESTS = 20;
  private static final int THREADS = Purpose.ACTORS.quota();

  private final HookedLink link = new HookedLink(new MemoryStore());
  private final ExecutorService pool = Executors.newFixedThreadPool(THREADS);
  /** Stands for a server of the application, whose requests the member cannot attribute to a stage. */
  private final ExecutorService server = Executors.newCachedThreadPool();
  private volatile PlacementStrategy strategy = (candidates, loads) -> {
    throw new IllegalStateException("the scheduler is unavailable");
  };
  private GatedMember gated;
  private Actors actors;

  enum Cause {
    STRATEGY_THROWS, NOT_JOINED, OUTAGE, ACCESS_DENIED
  }

  @AfterEach
  void close() {
    link.heal();
    gated.close();
    pool.shutdownNow();
    server.shutdownNow();
  }

  @ParameterizedTest
  @EnumSource
  void the_stages_leave_a_thread_of_the_applications_executor_for_what_they_wait_for(Cause cause) throws Exception {
    start(this::onPool);
    if (cause != Cause.NOT_JOINED) {
      gated.member().join().get(1, MINUTES);
    }
    if (cause == Cause.OUTAGE) {
      link.cut();
    } else if (cause == Cause.ACCESS_DENIED) {
      link.onCall(call -> {
        throw new SecurityException("access denied");
      });
    }

    onEachFailure(REQUESTS, actor -> awaitCombined(actors.locate(OTHER)));
  }

  @Test
  void the_stages_of_one_batch_run_one_at_a_time_on_the_threads_of_the_member() throws Exception {
    join(UnaryOperator.identity());
    AtomicInteger running = new AtomicInteger();

    onEachFailure(REQUESTS, actor -> {
      assertThat(running.incrementAndGet()).isEqualTo(1);
      awaitCombined(actors.locate(OTHER));
      running.decrementAndGet();
    });
  }

  @Test
  void a_stage_on_the_applications_executor_may_wait_for_a_combined_retry_that_fails_too() throws Exception {
    join(this::onPool);

    onEachFailure(REQUESTS, actor -> awaitCombined(actors.locate(actor).thenCompose(found -> actors.place(actor))));
  }

  @Test
  void a_stage_on_a_thread_of_the_member_may_wait_for_a_retry_that_another_thread_makes() throws Exception {
    join(UnaryOperator.identity());

    onEachFailure(REQUESTS, actor -> awaitCombined(onServer(() -> actors.place(actor))));
  }

  @Test
  void a_stage_may_wait_for_a_thread_that_waits_for_a_failure_of_the_same_batch() throws Exception {
    join(this::onPool);

    waitInFirstStageForSecondFailure(second -> awaitCombined(CompletableFuture.runAsync(second::join, server)));
  }

  @Test
  void a_stage_may_wait_for_a_stage_of_the_same_batch() throws Exception {
    join(this::onPool);

    waitInFirstStageForSecondFailure(second -> second.exceptionally(failure -> null).join());
  }

  @Test
  void the_stages_of_omitted_actors_use_all_threads() throws Exception {
    strategy = (candidates, loads) -> Map.of();
    join(this::onPool);
    CountDownLatch allRun = new CountDownLatch(THREADS);

    onEachFailure(THREADS, actor -> {
      allRun.countDown();
      Latches.await(allRun);
    });
  }

  /** Places actors in one batch, and waits until each request has failed and its stage has returned. */
  private void onEachFailure(int requests, Consumer<ActorId> stage) throws Exception {
    CompletableFuture<List<CompletableFuture<Boolean>>> stages = new CompletableFuture<>();
    gated.whileSuspended(() -> stages.complete(IntStream.range(0, requests).mapToObj(i -> ActorId.of("a" + i))
        .map(actor -> actors.place(actor).handle((placed, failure) -> {
          stage.accept(actor);
          return failure != null;
        })).toList()));
    for (CompletableFuture<Boolean> hasFailed : stages.join()) {
      assertThat(hasFailed.get(1, MINUTES)).isTrue();
    }
  }

  private void waitInFirstStageForSecondFailure(Consumer<CompletableFuture<Placement>> wait) throws Exception {
    CompletableFuture<CompletableFuture<Placement>> second = new CompletableFuture<>();
    CompletableFuture<Void> ended = new CompletableFuture<>();
    gated.whileSuspended(() -> {
      actors.place(ActorId.of("first")).whenComplete((placed, failure) -> {
        wait.accept(second.join());
        ended.complete(null);
      });
      second.complete(actors.place(OTHER));
    });
    ended.get(1, MINUTES);
  }

  private <T> CompletableFuture<T> onServer(Supplier<CompletableFuture<T>> request) {
    return CompletableFuture.supplyAsync(request, server).thenCompose(result -> result);
  }

  /** Waits in a way that the member cannot see. */
  private static void awaitCombined(CompletableFuture<?> future) {
    CompletableFuture.allOf(future).exceptionally(failure -> null).join();
  }

  private ClusterMember.Builder onPool(ClusterMember.Builder builder) {
    return builder.workers(task -> gated.suspendable(pool).execute(task));
  }

  private void join(UnaryOperator<ClusterMember.Builder> threads) throws Exception {
    start(threads);
    gated.member().join().get(1, MINUTES);
  }

  private void start(UnaryOperator<ClusterMember.Builder> threads) {
    gated = new GatedMember(threads.apply(ClusterMember.builder("batches", NodeId.of("n1"), link))
        .config(TestMembers.LONG_LEASE).warmUp(false).actorFactory((actor, fence) -> () -> {})
        .settings(MemberSettings.of(TestMembers.LONG_LEASE).withPollInterval(Duration.ofMillis(300)))
        .placement((candidates, loads) -> strategy.choose(candidates, loads)));
    actors = gated.member().actors();
  }
}
