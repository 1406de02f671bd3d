package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.NodeState;
import dev.rollcall.store.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member is closed at any moment: no thread is left, no future is left open, and nothing is claimed. */
class CloseTest {
  private static final int ROUNDS = 25;
  private static final int CALLS = 120;
  private static final int EVENTS = 8;

  private final ThreadedCluster cluster = new ThreadedCluster();
  private final List<CompletableFuture<?>> asked = new ArrayList<>();
  private final RecordingListener heard = new RecordingListener();

  @AfterEach
  void close() {
    cluster.close();
  }

  /** Asks for this and that, until the member is closed. */
  private void use(ThreadedMember member, CountDownLatch closed) {
    for (int i = 0; closed.getCount() > 0 && i < 10_000; i++) {
      CompletableFuture<?> future = switch (i % 4) {
        case 2 -> member.member().resign();
        case 3 -> member.member().leave();
        default -> member.member().join();
      };
      asked.add(future);
      Await.until("it is done or closed", () -> future.isDone() || closed.getCount() == 0);
    }
    Await.opened(closed);
    asked.add(member.member().join());
    asked.add(member.member().leave());
    asked.add(member.member().resign());
  }

  private void assertGone(ThreadedMember member, String as) throws Exception {
    assertThat(member.isPrimary()).as(as).isFalse();
    assertThat(member.member().fence()).as(as).isEmpty();
    assertThat(member.member().leaseLeft()).as(as).isZero();
    assertThat(member.member().view().size()).as(as).isZero();
    assertThat(member.member().primary()).as(as).isEmpty();
    Await.within(Duration.ofSeconds(8), () -> as + ": these threads end: " + member.threads(),
        () -> member.threads().isEmpty());
    for (CompletableFuture<?> future : asked) {
      ended(future);
    }
    asked.clear();
  }

  /** In whatever way. */
  private static void ended(CompletableFuture<?> future) throws Exception {
    try {
      Await.result(future);
    } catch (CancellationException | ExecutionException e) {
      assertThat(future).isCompletedExceptionally();
    }
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void whileItIsInACallToTheStore(long seed) throws Exception {
    String repeat = Seeds.announce("CloseTest.whileItIsInACallToTheStore", seed);
    SplittableRandom random = new SplittableRandom(seed);
    for (int round = 0; round < ROUNDS; round++) {
      ThreadedMember member = cluster.start("m" + round);
      long last = 1L + random.nextInt(CALLS);
      boolean waits = random.nextBoolean();
      AtomicLong calls = new AtomicLong();
      CountDownLatch inside = new CountDownLatch(1);
      CountDownLatch closed = new CountDownLatch(1);
      member.link().onCall(call -> {
        if (calls.incrementAndGet() == last) {
          inside.countDown();
          if (waits) {
            Await.opened(closed);
          }
        }
      });
      Thread closer = new Thread(() -> {
        Await.opened(inside);
        member.member().close();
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
  void fromACallbackOfTheListener(long seed) throws Exception {
    String repeat = Seeds.announce("CloseTest.fromACallbackOfTheListener", seed);
    SplittableRandom random = new SplittableRandom(seed);
    for (int round = 0; round < ROUNDS; round++) {
      ThreadedMember member = cluster.start("m" + round);
      long last = 1L + random.nextInt(EVENTS);
      AtomicLong events = new AtomicLong();
      CountDownLatch closed = new CountDownLatch(1);
      member.listener().onEvent(event -> {
        if (events.incrementAndGet() == last) {
          member.member().close();
          closed.countDown();
        }
      });
      use(member, closed);
      assertGone(member, "round " + round + ", event " + last + "; " + repeat);
    }
  }

  @Test
  void whileTheStoreThrowsErrors() throws Exception {
    ThreadedMember member = cluster.joined(1).get(0);
    CountDownLatch thrown = new CountDownLatch(1);
    member.link().onCall(call -> {
      thrown.countDown();
      throw new AssertionError("a test's failure");
    });
    asked.add(member.member().leave());
    Await.opened(thrown);
    asked.add(member.member().join());
    asked.add(member.member().actors().activate(ActorId.of("a")));
    member.member().close();
    assertThat(asked).as("complete when close() returns").allMatch(CompletableFuture::isDone);
    assertGone(member, "closed");
  }

  @Test
  void whileItsListenerDoesNotReturn() throws Exception {
    ThreadedMember member = cluster.joined(1).get(0);
    CountDownLatch closed = new CountDownLatch(1);
    member.listener().onEvent(event -> Await.opened(closed));
    member.link().cut();
    asked.add(member.member().leave());
    member.member().close();
    assertThat(asked).as("complete when close() returns").allMatch(CompletableFuture::isDone);
    closed.countDown();
    assertGone(member, "closed");
  }

  @Test
  void whileACallOfTheStoreDoesNotReturnAndItsExecutorLosesWhatItTakes() throws Exception {
    ThreadedMember member = cluster.start("n1", builder -> builder.executor(task -> {}).workers(task -> {}));
    member.link().pause();
    asked.add(member.member().join());
    asked.add(member.member().leave());
    asked.add(member.member().actors().locate(ActorId.of("a")));
    member.member().close();
    assertThat(asked).as("complete when close() returns").allMatch(CompletableFuture::isDone);
    asked.add(member.member().join());
    asked.add(member.member().actors().locate(ActorId.of("a")));
    assertThat(asked).as("complete at once").allMatch(CompletableFuture::isDone);
    member.link().resume();
    assertGone(member, "closed");
  }

  @Test
  void when_the_closing_thread_is_interrupted_then_the_listener_hears_the_end_before_close_returns() throws Exception {
    ThreadedMember member = primaryWithAnActor();
    Thread.currentThread().interrupt();
    member.member().close();
    assertThat(Thread.interrupted()).as("it stays interrupted").isTrue();
    assertThat(heard.events()).contains("deactivated a 1", "leaseLost", "primaryLost n1");
  }

  @Test
  void when_the_members_thread_waits_for_the_store_then_the_listener_hears_the_end_before_close_returns()
      throws Exception {
    ThreadedMember member = primaryWithAnActor();
    CountDownLatch inside = new CountDownLatch(1);
    member.link().onCall(call -> inside.countDown());
    member.link().pause();
    Await.opened(inside);
    member.member().close();
    assertThat(heard.events()).contains("deactivated a 1", "leaseLost", "primaryLost n1");
    member.link().resume();
    assertGone(member, "closed");
    assertThat(heard.events()).containsOnlyOnce("deactivated a 1", "leaseLost", "primaryLost n1");
  }

  @Test
  void when_a_listener_closes_its_member_then_it_hears_the_end_after_that_call() throws Exception {
    ThreadedMember member = primaryWithAnActor();
    heard.onEvent(event -> {
      if (event.equals("activated b 1")) {
        member.member().close();
      }
    });
    member.member().actors().activate(ActorId.of("b"));
    heard.await("primaryLost n1");
    assertThat(heard.events()).containsOnlyOnce("deactivated a 1", "deactivated b 1", "leaseLost")
        .containsSubsequence("activated b 1", "leaseLost");
  }

  private ThreadedMember primaryWithAnActor() throws Exception {
    ThreadedMember member = cluster.start("n1", builder -> builder.listener(heard).actorListener(heard));
    Await.result(member.member().join());
    heard.await("primaryElected n1");
    Await.result(member.member().actors().activate(ActorId.of("a")));
    heard.await("activated a 1");
    return member;
  }

  @Test
  void aMemberThatWasClosedWithoutLeavingSaysThatItsNodeWillBeFailed() throws Exception {
    ThreadedMember member = cluster.joined(1).get(0);
    ThreadedMember left = cluster.start("n2");
    Await.result(left.member().join());
    Await.result(left.member().leave());
    for (ThreadedMember each : List.of(member, left)) {
      each.member().close();
      assertThat(each.member().health().isHealthy()).isFalse();
    }
    assertThat(member.member().state()).isEqualTo(NodeState.FAILED);
    assertThat(left.member().state()).isEqualTo(NodeState.LEFT);
    assertThat(member.member().health().complainsOf(Complaint.Code.THREAD_DEAD)).isFalse();
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void afterAnyTime(long seed) throws Exception {
    String repeat = Seeds.announce("CloseTest.afterAnyTime", seed);
    SplittableRandom random = new SplittableRandom(seed);
    for (int round = 0; round < ROUNDS; round++) {
      ThreadedMember member = cluster.start("m" + round);
      Duration time = Duration.ofNanos(random.nextInt(50_000_000));
      CountDownLatch closed = new CountDownLatch(1);
      Thread closer = new Thread(() -> {
        Await.pass(time);
        member.member().close();
        closed.countDown();
      });
      closer.start();
      use(member, closed);
      closer.join();
      assertGone(member, "round " + round + ", after " + time + "; " + repeat);
    }
  }
}
