package dev.rollcall.runtime.loop;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.runtime.Latches;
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

/** Tests that a member's thread runs its scheduled work and submitted requests until it is stopped. */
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
    await("it runs").until(() -> runs.get() == 1);
  }

  @AfterEach
  void end() throws InterruptedException {
    member.end();
    member.awaitEnd(LONG);
  }

  @Test
  void the_member_thread_runs_its_scheduled_tasks_when_they_are_due_and_after_a_wakeup() {
    start();
    pause.set(1);
    member.wake();
    await("it runs by itself").until(() -> runs.get() > 10);
    pause.set(Deadline.NEVER);
    await("it waits").until(() -> thread.join().getState() == Thread.State.TIMED_WAITING);
  }

  @Test
  void a_stopping_member_thread_runs_all_accepted_requests_and_then_rejects_new_ones() throws Exception {
    start();
    assertThat(member.isDead()).isFalse();
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch slow = new CountDownLatch(1);
    assertThat(member.request(() -> {
      begun.countDown();
      Latches.await(slow);
    })).isTrue();
    Latches.await(begun);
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
  void the_member_thread_can_be_stopped_after_a_loop_iteration_has_thrown() throws Exception {
    member.start(() -> {
      if (runs.incrementAndGet() == 1) {
        throw new IllegalStateException("injected failure");
      }
      return Deadline.NEVER;
    }, () -> done.add("end"));
    await("it runs").until(() -> runs.get() == 1);
    member.end();
    member.awaitEnd(LONG);
    assertThat(member.isDead()).isTrue();
  }

  @Test
  void the_member_thread_survives_errors_and_interrupts() {
    start();
    member.request(() -> {
      throw new AssertionError("injected failure");
    });
    member.request(() -> done.add("next"));
    await("it goes on after a pause").until(() -> runs.get() > 1 && done.contains("next"));
    int before = runs.get();
    thread.join().interrupt();
    await("it runs again").until(() -> runs.get() > before);
    assertThat(member.isDead()).isFalse();
  }

  @Test
  void an_endless_stream_of_requests_does_not_starve_the_scheduled_work_of_the_member_thread() {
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
    await("it runs").until(() -> runs.get() > before + 2);
    enough.set(true);
  }

  @Test
  void awaiting_the_end_of_the_member_thread_from_that_thread_returns_immediately() throws Exception {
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
    waited.get(1, MINUTES);
  }
}
