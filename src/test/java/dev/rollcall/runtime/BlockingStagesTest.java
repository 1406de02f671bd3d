package dev.rollcall.runtime;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.ActorWorker;
import dev.rollcall.Actors;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.NodeId;
import dev.rollcall.Placement;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes every asynchronous method of the API through success, refusal, an outage and close, with a dependent stage that
 * calls the member again and blocks.
 */
class BlockingStagesTest {
  private static final ActorId ACTOR = ActorId.of("a");
  private static final NodeId PEER = NodeId.of("n2");

  // The results that a cell allows: the class of the failure, or Void for a normal completion.
  private static final Set<Class<?>> DONE = Set.of(Void.class);
  private static final Set<Class<?>> REFUSED = Set.of(ActorRefusedException.class);
  private static final Set<Class<?>> DENIED = Set.of(SecurityException.class);
  private static final Set<Class<?>> ILLEGAL = Set.of(IllegalStateException.class);
  private static final Set<Class<?>> UNAVAILABLE = Set.of(StoreUnavailableException.class);
  private static final Set<Class<?>> UNKNOWN = Set.of(OutcomeUnknownException.class);
  private static final Set<Class<?>> CANCELLED = Set.of(CancellationException.class);
  /** Closing ends the term, which completes a resignation unless its cancellation comes first. */
  private static final Set<Class<?>> DONE_OR_CANCELLED = Set.of(Void.class, CancellationException.class);
  /** The leader can be read until the final callbacks have returned. */
  private static final Set<Class<?>> UNAVAILABLE_OR_CANCELLED =
      Set.of(StoreUnavailableException.class, CancellationException.class);
  /** A member in a terminal state holds no lock that it could lose. */
  private static final Set<Class<?>> IMPOSSIBLE = Set.of();

  private static final List<Row> TABLE = List.of(
      new Row("ClusterMember.join", "listener", DENIED, DONE, CANCELLED,
          test -> await(test.member.leave()), test -> test.member.join()),
      new Row("ClusterMember.leave", "listener", DONE, DONE, CANCELLED,
          test -> {}, test -> test.member.leave()),
      new Row("ClusterMember.resign", "listener", DONE, DONE, CANCELLED,
          test -> Awaitility.await("it is primary").until(test.member::isPrimary), test -> test.member.resign()),
      new Row("Actors.activate", "actors", REFUSED, REFUSED, CANCELLED,
          test -> {}, test -> test.actors.activate(ACTOR)),
      new Row("Actors.place", "actors", REFUSED, REFUSED, CANCELLED,
          test -> {}, test -> test.actors.place(ACTOR)),
      new Row("Actors.deactivate", "actors", REFUSED, UNKNOWN, CANCELLED,
          test -> await(test.startWorker()), test -> test.actors.deactivate(ACTOR)),
      new Row("Actors.move", "actors", DENIED, UNAVAILABLE, CANCELLED,
          BlockingStagesTest::prepareMove, test -> test.actors.move(ACTOR, PEER)),
      new Row("Actors.locate", "actors", DENIED, UNAVAILABLE, CANCELLED,
          test -> {}, test -> test.actors.locate(ACTOR)),
      new Row("Actors.worker", "handlers", REFUSED, REFUSED, CANCELLED,
          test -> {}, BlockingStagesTest::startWorker),
      new Row("Election.campaign", "elections", ILLEGAL, DONE, CANCELLED,
          test -> {}, test -> test.election.campaign()),
      new Row("Election.resign", "lost", DONE, DONE, DONE_OR_CANCELLED,
          test -> await(test.election.campaign()), test -> test.election.resign()),
      new Row("Election.leader", "actors", DENIED, UNAVAILABLE, UNAVAILABLE_OR_CANCELLED,
          test -> {}, test -> test.election.leader()),
      new Row("ClusterLock.acquireAsync", "elections", ILLEGAL, DONE, ILLEGAL,
          test -> {}, BlockingStagesTest::acquire),
      new Row("Held.lost", "lost", IMPOSSIBLE, DONE, DONE,
          test -> test.held = await(test.acquire()), BlockingStagesTest::loseLock));

  private final Store store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final GatedMember gated = new GatedMember(builder(NodeId.of("n1"), link));
  private final ClusterMember member = gated.member();
  private final Actors actors = member.actors();
  private final Election election = member.election("e");
  private final List<ClusterMember> peers = new ArrayList<>();
  private final Queue<Held> locks = new ConcurrentLinkedQueue<>();
  private final CountDownLatch healed = new CountDownLatch(1);
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private CompletableFuture<Void> closed = CompletableFuture.completedFuture(null);
  private Situation situation;
  private Held held;

  enum Situation {
    SUCCESS,
    /** The store denies access, so the member has given up its join and is in a terminal state. */
    REFUSAL,
    /** The store is unavailable until the request fails. If the request waits, the outage ends after a failed call. */
    OUTAGE,
    /** The member is closed while the request is pending. */
    CLOSE
  }

  /** @param thread the suffix of the thread on which the manual says that stages run */
  record Row(String method, String thread, Set<Class<?>> onRefusal, Set<Class<?>> onOutage, Set<Class<?>> onClose,
      Consumer<BlockingStagesTest> prepare, Function<BlockingStagesTest, CompletionStage<?>> call) {
    Set<Class<?>> results(Situation situation) {
      return switch (situation) {
        case SUCCESS -> DONE;
        case REFUSAL -> onRefusal;
        case OUTAGE -> onOutage;
        case CLOSE -> onClose;
      };
    }

    @Override
    public String toString() {
      return method;
    }
  }

  private record Delivery(String thread, Class<?> result) {}

  static Stream<Arguments> cells() {
    return TABLE.stream().flatMap(row -> Stream.of(Situation.values())
        .filter(each -> !row.results(each).equals(IMPOSSIBLE)).map(each -> Arguments.of(row, each)));
  }

  @AfterEach
  void close() {
    heal();
    released.complete(null);
    locks.forEach(Held::close);
    gated.close();
    peers.forEach(ClusterMember::close);
  }

  /** The store's client completes the futures of the store packages, and the application that of its worker. */
  @Test
  void the_table_has_a_row_for_every_future_that_a_member_completes() throws IOException {
    List<String> exported = Pattern.compile("exports ([\\w.]+);")
        .matcher(Files.readString(Path.of("main/java/module-info.java"))).results().map(found -> found.group(1))
        .filter(name -> !name.startsWith(Store.class.getPackageName())).toList();
    Stream<String> methods = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
        .importPackages(exported).stream().filter(type -> exported.contains(type.getPackageName()))
        .<Class<?>>map(JavaClass::reflect)
        .filter(type -> Modifier.isPublic(type.getModifiers()) && type != ActorWorker.class)
        .flatMap(type -> Stream.of(type.getMethods()))
        .filter(method -> CompletionStage.class.isAssignableFrom(method.getReturnType())
            || Future.class.isAssignableFrom(method.getReturnType()))
        .map(method -> method.getDeclaringClass().getSimpleName() + "." + method.getName());

    assertThat(TABLE).map(Row::method).containsExactlyInAnyOrderElementsOf(methods.toList());
  }

  @ParameterizedTest(name = "{0} on {1}")
  @MethodSource("cells")
  void a_stage_may_call_the_member_and_block_without_delaying_other_requests(Row row, Situation given) {
    situation = given;
    prepare(row);
    CompletableFuture<Delivery> delivered = new CompletableFuture<>();
    CompletableFuture<Void> calledAgain = new CompletableFuture<>();
    request(row, failure -> {
      delivered.complete(new Delivery(Thread.currentThread().getName(), resultOf(failure)));
      Latches.await(healed);
      calledAgain.completeAsync(() -> {
        callAgain(row);
        return null;
      }, Runnable::run);
      // No timeout: the stage must outlast the waits for the requests that it could delay.
      released.join();
    });

    assertThat(await(delivered).result).isIn(row.results(situation));
    if (situation != Situation.CLOSE) {
      assertThat(await(delivered).thread).isEqualTo("gated-" + row.thread);
    }
    heal();
    await(calledAgain);
    awaitOtherRequests("beside-the-stage");
    released.complete(null);
    await(closed);
  }

  @Test
  void more_stages_than_there_are_request_threads_may_each_wait_for_a_request() {
    await(member.join());
    int threads = Purpose.ACTORS.quota();
    CountDownLatch allThreadsInStages = new CountDownLatch(threads);
    List<CompletableFuture<Placement>> retried = new ArrayList<>();
    link.cut();
    gated.whileSuspended(() -> {
      for (int i = 0; i < 3 * threads; i++) {
        ActorId actor = ActorId.of("a" + i);
        retried.add(actors.locate(actor).handle((found, failure) -> {
          allThreadsInStages.countDown();
          Latches.await(healed);
          return actors.place(actor).join();
        }));
      }
    });
    Latches.await(allThreadsInStages);
    heal();

    retried.forEach(placed -> assertThat(await(placed).host().node()).isEqualTo(member.node()));
  }

  @Test
  void more_placements_than_there_are_request_threads_may_each_be_retried_in_their_stage() {
    await(member.join());
    CountDownLatch failed = new CountDownLatch(1);
    List<CompletableFuture<Placement>> retried = new ArrayList<>();
    link.cut();
    gated.whileSuspended(() -> {
      for (int i = 0; i < 3 * Purpose.ACTORS.quota(); i++) {
        ActorId actor = ActorId.of("a" + i);
        retried.add(actors.place(actor).exceptionally(failure -> {
          failed.countDown();
          Latches.await(healed);
          return actors.place(actor).join();
        }));
      }
    });
    Latches.await(failed);
    heal();

    retried.forEach(placed -> assertThat(await(placed).host().node()).isEqualTo(member.node()));
  }

  @Test
  void a_fork_join_pool_replaces_a_request_thread_that_waits_for_a_combined_future() {
    ForkJoinPool pool = new ForkJoinPool(1);
    CountDownLatch attached = new CountDownLatch(1);
    Executor workers = task -> pool.execute(() -> {
      Latches.await(attached);
      task.run();
    });
    try (ClusterMember peer = builder(PEER, store).workers(workers).start()) {
      Actors lookups = peer.actors();
      CompletableFuture<Optional<Placement>> third = lookups.locate(ACTOR)
          .thenApply(first -> lookups.locate(ACTOR).thenCompose(second -> lookups.locate(ACTOR)).join());
      attached.countDown();

      assertThat(await(third)).isEmpty();
    } finally {
      pool.shutdown();
    }
  }

  private void prepare(Row row) {
    if (situation == Situation.REFUSAL) {
      link.onCall(call -> {
        throw new SecurityException("access denied");
      });
      awaitEnd(member.join());
    } else {
      await(member.join());
      row.prepare.accept(this);
    }
  }

  /** Makes the row's request in the current situation. The stage receives its failure, or null. */
  private void request(Row row, Consumer<Throwable> stage) {
    CountDownLatch failedCalls = new CountDownLatch(2);
    gated.whileSuspended(() -> {
      if (situation == Situation.OUTAGE || situation == Situation.CLOSE) {
        link.cut();
        link.onCall(call -> failedCalls.countDown());
      }
      row.call.apply(this).whenComplete((value, failure) -> stage.accept(failure));
      if (situation == Situation.CLOSE) {
        closed = gated.beginClose();
      }
    });
    if (situation == Situation.OUTAGE && row.onOutage.equals(DONE)) {
      Latches.await(failedCalls);
      heal();
    }
  }

  private void heal() {
    link.heal();
    healed.countDown();
  }

  private void callAgain(Row row) {
    locks.forEach(Held::close);
    CompletableFuture<?> again = row.call.apply(this).toCompletableFuture();
    if (!row.thread.equals("listener")) {
      awaitEnd(again);
    } else if (situation != Situation.CLOSE) {
      assertThatThrownBy(() -> again.get(1, MINUTES)).hasMessageContaining("waits for a future that completes only");
    }
    awaitOtherRequests("in-the-stage");
  }

  /** Waits for requests through each of the member's queues. They may fail, since the member may have left. */
  private void awaitOtherRequests(String name) {
    awaitEnd(actors.place(ActorId.of(name)));
    awaitEnd(actors.activate(ActorId.of(name)));
    awaitEnd(actors.worker(ActorId.of(name), AutoCloseable.class));
    awaitEnd(actors.deactivate(ACTOR));
    awaitEnd(election.leader());
    awaitEnd(election.resign());
    awaitEnd(member.lock(name).acquireAsync().thenAccept(Held::close));
  }

  private CompletableFuture<AutoCloseable> startWorker() {
    actors.activate(ACTOR);
    return actors.worker(ACTOR, AutoCloseable.class);
  }

  private void prepareMove() {
    await(startWorker());
    ClusterMember peer = builder(PEER, store).start();
    peers.add(peer);
    await(peer.join());
  }

  private CompletableFuture<Held> acquire() {
    return member.lock("l").acquireAsync().thenApply(acquired -> {
      locks.add(acquired);
      return acquired;
    });
  }

  private CompletionStage<Void> loseLock() {
    if (situation != Situation.CLOSE) {
      member.leave();
    }
    return held.lost();
  }

  private static ClusterMember.Builder builder(NodeId node, Store store) {
    return ClusterMember.builder("stages", node, store).config(TestMembers.LONG_LEASE).warmUp(false).rebalance(false)
        .actorFactory((actor, fence) -> () -> {}).leaveOnClose(Duration.ZERO);
  }

  private static Class<?> resultOf(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause == null ? Void.class : cause.getClass();
  }

  private static void awaitEnd(CompletableFuture<?> future) {
    await(future.handle((value, failure) -> null));
  }

  private static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get(1, MINUTES);
    } catch (Exception e) {
      throw new AssertionError("the future has not completed normally", e);
    }
  }
}
