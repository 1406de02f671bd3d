package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.LONG_LEASE;
import static dev.rollcall.runtime.TestMembers.SHORT_LEASE;
import static dev.rollcall.runtime.TestMembers.join;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static dev.rollcall.runtime.TestMembers.threadNames;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.store.Seeds;
import dev.rollcall.testkit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that closing a member at any moment leaves no thread, pending future, lease or role behind. */
class CloseTest {
  private static final int ROUNDS = 25;
  private static final int CALLS = 120;
  private static final int EVENTS = 8;

  private final TestCluster cluster = new TestCluster(LONG_LEASE);
  private final MemberChecks checks = new MemberChecks();
  private final HookedLink link = new HookedLink(cluster.store());
  private final List<CompletableFuture<?>> requests = new ArrayList<>();
  private final RecordingListener listener = new RecordingListener();

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  /** Calls join, resign and leave in turn until the member is closed, and once more afterwards. */
  private void use(ClusterMember member, CountDownLatch closed) {
    for (int i = 0; closed.getCount() > 0 && i < 10_000; i++) {
      CompletableFuture<?> future = switch (i % 4) {
        case 2 -> member.resign();
        case 3 -> member.leave();
        default -> member.join();
      };
      requests.add(future);
      await("it is done or closed").until(() -> future.isDone() || closed.getCount() == 0);
    }
    Latches.await(closed);
    requests.add(member.join());
    requests.add(member.leave());
    requests.add(member.resign());
  }

  private void assertGone(ClusterMember member, String as) throws Exception {
    assertThat(member.isPrimary()).as(as).isFalse();
    assertThat(member.fence()).as(as).isEmpty();
    assertThat(member.leaseLeft()).as(as).isZero();
    assertThat(member.view().size()).as(as).isZero();
    assertThat(member.primary()).as(as).isEmpty();
    awaitEndOfThreads(member, as);
    for (CompletableFuture<?> future : requests) {
      awaitCompletion(future);
    }
    requests.clear();
  }

  private static void awaitEndOfThreads(ClusterMember member, String as) {
    await(as + ": its threads end").atMost(Duration.ofSeconds(8)).until(() -> threadNames(member), List::isEmpty);
  }

  private static void awaitCompletion(CompletableFuture<?> future) throws Exception {
    try {
      future.get(1, MINUTES);
    } catch (CancellationException | ExecutionException e) {
      assertThat(future).isCompletedExceptionally();
    }
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  @Tag("realtime")
  void closing_during_a_store_call_leaves_no_thread_or_pending_future(long seed) throws Exception {
    String repeat = Seeds.announce("CloseTest, in a store call", seed);
    SplittableRandom random = new SplittableRandom(seed);
    for (int round = 0; round < ROUNDS; round++) {
      HookedLink ownLink = new HookedLink(cluster.store());
      ClusterMember member = checks.start(plainMember(cluster, "m" + round, ownLink).config(SHORT_LEASE));
      long last = 1L + random.nextInt(CALLS);
      boolean waits = random.nextBoolean();
      AtomicLong calls = new AtomicLong();
      CountDownLatch inside = new CountDownLatch(1);
      CountDownLatch closed = new CountDownLatch(1);
      ownLink.onCall(call -> {
        if (calls.incrementAndGet() == last) {
          inside.countDown();
          if (waits) {
            Latches.await(closed);
          }
        }
      });
      Thread closer = new Thread(() -> {
        Latches.await(inside);
        member.close();
        closed.countDown();
      });
      closer.start();
      use(member, closed);
      closer.join();
      assertGone(member, "round " + round + ", call " + last + (waits ? ", held" : "") + "; " + repeat);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  @Tag("realtime")
  void closing_from_a_callback_leaves_no_thread_or_pending_future(long seed) throws Exception {
    String repeat = Seeds.announce("CloseTest, in a callback", seed);
    SplittableRandom random = new SplittableRandom(seed);
    for (int round = 0; round < ROUNDS; round++) {
      boolean leaves = round % 2 == 0;
      ClusterMember.Builder builder = plainMember(cluster, "m" + round).config(SHORT_LEASE);
      ClusterMember member = checks.start(leaves ? builder : builder.leaveOnClose(Duration.ZERO));
      long last = 1L + random.nextInt(EVENTS);
      AtomicLong events = new AtomicLong();
      CountDownLatch closed = new CountDownLatch(1);
      checks.listener(member).onEvent(event -> {
        if (events.incrementAndGet() == last) {
          member.close();
          closed.countDown();
        }
      });
      use(member, closed);
      String as = "round " + round + ", event " + last + "; " + repeat;
      if (leaves) {
        awaitEndOfThreads(member, as); // The leave ends in the background.
      }
      assertGone(member, as);
    }
  }

  @Test
  void close_completes_all_futures_while_the_store_throws_errors() throws Exception {
    ClusterMember member = join(checks.start(plainMember(cluster, "n1", link).leaveOnClose(Duration.ZERO)));
    CountDownLatch thrown = new CountDownLatch(1);
    link.onCall(call -> {
      thrown.countDown();
      throw new AssertionError("injected failure");
    });
    requests.add(member.leave());
    Latches.await(thrown);
    requests.add(member.join());
    requests.add(member.actors().activate(ActorId.of("a")));
    member.close();
    assertThat(requests).as("complete when close() returns").allMatch(CompletableFuture::isDone);
    assertGone(member, "closed");
  }

  @Test
  @Tag("realtime")
  void close_completes_all_futures_while_the_listener_is_blocked() throws Exception {
    ClusterMember member = join(cluster.start("n1", checks.with(builder -> builder.config(SHORT_LEASE))).member());
    CountDownLatch closed = new CountDownLatch(1);
    checks.listener(member).onEvent(event -> Latches.await(closed));
    cluster.node("n1").cutOff();
    requests.add(member.leave());
    member.close();
    assertThat(requests).as("complete when close() returns").allMatch(CompletableFuture::isDone);
    closed.countDown();
    assertGone(member, "closed");
  }

  @Test
  @Tag("realtime")
  void close_completes_all_futures_while_the_store_hangs_and_the_executors_drop_tasks() throws Exception {
    ClusterMember member =
        checks.start(plainMember(cluster, "n1", link).config(SHORT_LEASE).executor(task -> {}).workers(task -> {}));
    link.pause();
    requests.add(member.join());
    requests.add(member.leave());
    requests.add(member.actors().locate(ActorId.of("a")));
    member.close();
    assertThat(requests).as("complete when close() returns").allMatch(CompletableFuture::isDone);
    requests.add(member.join());
    requests.add(member.actors().locate(ActorId.of("a")));
    assertThat(requests).as("complete at once").allMatch(CompletableFuture::isDone);
    link.resume();
    assertGone(member, "closed");
  }

  @Test
  void close_delivers_the_final_callbacks_even_on_an_interrupted_thread() throws Exception {
    ClusterMember member = primaryWithAnActor(LONG_LEASE);
    Waiter waiter = new Waiter();
    AtomicBoolean hasListenerContinued = new AtomicBoolean();
    listener.onEvent(event -> {
      if (event.equals("leaseLost")) {
        waiter.holdUp();
        hasListenerContinued.set(true);
      }
    });
    Thread.currentThread().interrupt();
    waiter.run(member::close);
    assertThat(Thread.interrupted()).as("it stays interrupted").isTrue();
    assertThat(hasListenerContinued).isTrue();
    assertThat(listener.events()).contains("deactivated a 1", "leaseLost", "primaryLost n1");
  }

  @Test
  void close_delivers_the_final_callbacks_even_while_the_store_hangs() throws Exception {
    // close() waits a third of the lease for the blocked thread, and up to another third for the listener.
    ClusterMember member = primaryWithAnActor(MembershipConfig.DEFAULT);
    CountDownLatch inside = new CountDownLatch(1);
    CountDownLatch closed = new CountDownLatch(1);
    link.onCall(call -> {
      inside.countDown();
      Latches.await(closed);
    });
    Latches.await(inside);
    member.close();
    assertThat(listener.events()).contains("deactivated a 1", "leaseLost", "primaryLost n1");
    closed.countDown();
    assertGone(member, "closed");
    assertThat(listener.events()).containsOnlyOnce("deactivated a 1", "leaseLost", "primaryLost n1");
  }

  @Test
  void closing_a_member_from_a_callback_defers_the_final_callbacks_until_that_callback_returns() throws Exception {
    ClusterMember member = primaryWithAnActor(LONG_LEASE);
    listener.onEvent(event -> {
      if (event.equals("joined n2")) {
        member.close();
      }
    });
    checks.start(plainMember(cluster, "n2")).join();
    listener.await("primaryLost n1");
    listener.await("deactivated a 1");
    assertThat(listener.events()).containsOnlyOnce("deactivated a 1", "leaseLost")
        .containsSubsequence("joined n2", "leaseLost");
    assertThat(listener.hadOverlappingCallbacks()).isFalse();
  }

  @Test
  void closing_a_member_from_an_open_closes_that_worker_too_once_it_has_opened() throws Exception {
    ClusterMember member = primaryWithAnActor(LONG_LEASE);
    listener.onEvent(event -> {
      if (event.equals("activated b 1")) {
        member.close();
      }
    });
    member.actors().activate(ActorId.of("b"));
    List.of("primaryLost n1", "deactivated a 1", "deactivated b 1").forEach(listener::await);
    assertThat(listener.events()).containsOnlyOnce("deactivated a 1", "deactivated b 1", "leaseLost")
        .containsSubsequence("activated b 1", "leaseLost");
    assertThat(listener.hadOverlappingCallbacks()).isFalse();
  }

  private ClusterMember primaryWithAnActor(MembershipConfig config) throws Exception {
    ClusterMember member = checks.start(
        plainMember(cluster, "n1", link).config(config).actorFactory(listener).leaveOnClose(Duration.ZERO), listener);
    member.join().get(1, MINUTES);
    listener.await("primaryElected n1");
    member.actors().activate(ActorId.of("a")).get(1, MINUTES);
    listener.await("activated a 1");
    return member;
  }

  @Test
  void a_member_that_is_closed_without_leaving_reports_the_failed_state() throws Exception {
    ClusterMember member = cluster.start("n1", checks.with(builder -> builder.leaveOnClose(Duration.ZERO))).member();
    ClusterMember left = cluster.start("n2", checks).member();
    left.leave().get(1, MINUTES);
    for (ClusterMember each : List.of(member, left)) {
      each.close();
      assertThat(each.health().isHealthy()).isFalse();
    }
    assertThat(member.state()).isEqualTo(NodeState.FAILED);
    assertThat(left.state()).isEqualTo(NodeState.LEFT);
    assertThat(member.health().complainsOf(Complaint.Code.THREAD_DEAD)).isFalse();
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  @Tag("realtime")
  void closing_at_a_random_time_leaves_no_thread_or_pending_future(long seed) throws Exception {
    String repeat = Seeds.announce("CloseTest, at a random time", seed);
    SplittableRandom random = new SplittableRandom(seed);
    for (int round = 0; round < ROUNDS; round++) {
      ClusterMember member = checks.start(plainMember(cluster, "m" + round).config(SHORT_LEASE));
      Duration time = Duration.ofNanos(random.nextInt(50_000_000));
      CountDownLatch closed = new CountDownLatch(1);
      Thread closer = new Thread(() -> {
        LockSupport.parkNanos(time.toNanos());
        member.close();
        closed.countDown();
      });
      closer.start();
      use(member, closed);
      closer.join();
      assertGone(member, "round " + round + ", after " + time + "; " + repeat);
    }
  }
}
