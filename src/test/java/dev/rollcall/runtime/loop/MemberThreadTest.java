package dev.rollcall.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.runtime.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** The thread of a member runs the driver and does what others ask, until it is told to end. */
class MemberThreadTest {
  private static final Duration LONG = Duration.ofSeconds(20);

  private final AtomicInteger runs = new AtomicInteger();
  private final AtomicLong pause = new AtomicLong(Deadline.NEVER);
  private final List<String> done = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Thread> thread = new CompletableFuture<>();
  private final MemberThread member = new MemberThread(work -> {
    thread.complete(new Thread(work));
    return thread.join();
  }, new FailureLog(NOPLogger.NOP_LOGGER, "node=n1"));

  private void start() {
    member.start(() -> {
      runs.incrementAndGet();
      return pause.get();
    }, () -> done.add("end"));
    Await.until("it runs", () -> runs.get() == 1);
  }

  @AfterEach
  void end() throws InterruptedException {
    member.end();
    member.awaitEnd(LONG);
  }

  @Test
  void when_the_driver_is_due_or_woken_then_it_runs() {
    start();
    pause.set(1);
    member.wake();
    Await.until("it runs by itself", () -> runs.get() > 10);
    pause.set(Deadline.NEVER);
    Await.until("it waits", () -> thread.join().getState() == Thread.State.TIMED_WAITING);
  }

  @Test
  void when_it_ends_then_it_has_done_all_that_it_accepted_and_accepts_nothing_more() throws Exception {
    start();
    assertThat(member.isDead()).isFalse();
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch slow = new CountDownLatch(1);
    assertThat(member.request(() -> {
      begun.countDown();
      Await.opened(slow);
    })).isTrue();
    Await.opened(begun);
    assertThat(member.request(() -> done.add("first"))).isTrue();
    member.end();
    assertThat(member.request(() -> done.add("second"))).isTrue();
    member.awaitEnd(Duration.ofMillis(1));
    assertThat(member.isDead()).isFalse();
    slow.countDown();
    member.awaitEnd(LONG);
    assertThat(member.isDead()).isTrue();
    assertThat(done).containsExactly("first", "second", "end");
    assertThat(member.request(() -> done.add("late"))).isFalse();
  }

  @Test
  void when_a_run_has_failed_then_it_can_end_soon() throws Exception {
    member.start(() -> {
      if (runs.incrementAndGet() == 1) {
        throw new IllegalStateException("a test's failure");
      }
      return Deadline.NEVER;
    }, () -> done.add("end"));
    Await.until("it runs", () -> runs.get() == 1);
    member.end();
    member.awaitEnd(LONG);
    assertThat(member.isDead()).isTrue();
  }

  @Test
  void when_there_are_errors_or_interrupts_then_it_does_not_end() {
    start();
    member.request(() -> {
      throw new AssertionError("a test's failure");
    });
    member.request(() -> done.add("next"));
    Await.until("it goes on after a pause", () -> runs.get() > 1 && done.contains("next"));
    int before = runs.get();
    thread.join().interrupt();
    Await.until("it runs again", () -> runs.get() > before);
    assertThat(member.isDead()).isFalse();
  }

  @Test
  void when_requests_come_without_end_then_the_driver_runs_all_the_same() {
    start();
    AtomicBoolean enough = new AtomicBoolean();
    AtomicReference<Runnable> again = new AtomicReference<>();
    again.set(() -> {
      if (!enough.get()) {
        member.request(again.get());
      }
    });
    member.request(again.get());
    int before = runs.get();
    Await.until("it runs", () -> runs.get() > before + 2);
    enough.set(true);
  }

  @Test
  void when_it_waits_for_its_own_end_then_it_returns_at_once() throws Exception {
    start();
    CompletableFuture<Void> waited = new CompletableFuture<>();
    member.request(() -> {
      try {
        member.awaitEnd(LONG.multipliedBy(100));
        waited.complete(null);
      } catch (InterruptedException e) {
        waited.completeExceptionally(e);
      }
    });
    Await.result(waited);
  }
}
