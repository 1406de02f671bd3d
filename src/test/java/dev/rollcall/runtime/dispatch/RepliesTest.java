package dev.rollcall.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rollcall.ActorId;
import dev.rollcall.LeastLoaded;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.dispatch.Replies.Promise;
import dev.rollcall.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests delivery, deadlock detection and cancellation for the futures that a member returns to the application. */
class RepliesTest {
  private final AtomicBoolean inCallback = new AtomicBoolean();
  private final List<Runnable> tasks = new ArrayList<>();
  private final List<String> events = new ArrayList<>();
  private final ManualMember member =
      new ManualMember("n1", new MemoryStore(), Runnable::run, tasks::add, Runnable::run, new LeastLoaded());
  private final Dispatcher dispatcher = member.core().dispatcher;
  private final Replies replies = dispatcher.replies;

  private CompletableFuture<Integer> unguarded() {
    return replies.<Integer>open(ReplyKind.REQUEST).future();
  }

  private CompletableFuture<Integer> guarded() {
    return replies.<Integer>open(ReplyKind.MEMBERSHIP, replies.forbiddenIf(inCallback::get)).future();
  }

  @Test
  void the_first_result_is_delivered_after_the_work_that_produced_it() {
    Promise<String> promise = replies.open(ReplyKind.REQUEST);
    promise.future().thenAccept(events::add);
    promise.reply().onEnded(() -> events.add("ended"));
    promise.reply().onAbandoned(() -> events.add("abandoned"));
    dispatcher.workers.add(() -> {
      dispatcher.owner.change(() -> {
        promise.reply().succeed("first");
        promise.reply().succeed("second");
        dispatcher.owner.later(() -> events.add("deferred"));
      });
      events.add("returned");
    });
    tasks.get(0).run();

    assertThat(events).containsExactly("deferred", "ended", "returned", "first");
  }

  @Test
  void a_queued_result_is_abandoned_once_even_while_a_stage_of_the_cancellation_still_runs() {
    Promise<String> promise = replies.open(ReplyKind.LOCK);
    promise.reply().onAbandoned(() -> events.add("abandoned"));
    promise.reply().succeed("granted");
    promise.future().whenComplete((value, failure) -> {
      tasks.get(0).run();
      events.add("stage returned");
    });
    promise.future().cancel(false);

    assertThat(events).containsExactly("abandoned", "stage returned");
  }

  @Test
  void close_cancels_the_oldest_future_first() {
    List<String> names = IntStream.range(0, 100).mapToObj(i -> "request " + i).toList();
    names.forEach(name -> unguarded().whenComplete((value, failure) -> events.add(name)));
    replies.close();

    assertThat(events).isEqualTo(names);
  }

  @Test
  void a_stage_may_wait_for_another_future_that_the_same_close_cancels() {
    CompletableFuture<Integer> one = unguarded();
    CompletableFuture<Integer> other = unguarded();
    List<CompletableFuture<Throwable>> waits = List.of(
        one.handle((value, failure) -> catchThrowable(() -> other.get(0, TimeUnit.SECONDS))),
        other.handle((value, failure) -> catchThrowable(() -> one.get(0, TimeUnit.SECONDS))));
    replies.close();

    assertThat(waits).allSatisfy(wait -> assertThat(wait.getNow(null)).isInstanceOf(CancellationException.class));
  }

  @Test
  void a_listener_that_waits_for_a_future_queued_behind_it_fails_instead_of_deadlocking() throws Exception {
    CompletableFuture<Integer> future = guarded();
    CompletableFuture<Integer> dependent = future.thenApply(value -> value + 1);
    inCallback.set(true);
    for (CompletableFuture<Integer> waited : List.of(future, dependent)) {
      List<ThrowingCallable> waits =
          List.of(waited::get, waited::join, () -> waited.get(1, TimeUnit.HOURS));
      assertThat(waits).allSatisfy(wait -> assertThatThrownBy(wait).isInstanceOf(IllegalStateException.class)
          .hasMessageStartingWith("a listener of n1 waits for a future that completes only after"));
    }
    future.complete(1);
    assertThat(future.get()).isEqualTo(1);
    assertThat(dependent.join()).isEqualTo(2);
    assertThat(dependent.get(1, TimeUnit.HOURS)).isEqualTo(2);
  }

  @Test
  @Timeout(60)
  void a_timed_wait_ends_on_any_thread_although_the_clock_of_the_member_stands_still() {
    List<Throwable> thrown = new ArrayList<>();
    Consumer<Future<?>> wait = future -> thrown.add(catchThrowable(() -> future.get(1, TimeUnit.MILLISECONDS)));

    wait.accept(unguarded());
    dispatcher.workers.runStages(() -> wait.accept(unguarded()));
    dispatcher.events.then("a callback", () -> wait.accept(member.driver().actors().place(ActorId.of("a"))));

    assertThat(thrown).hasSize(3).hasOnlyElementsOfType(TimeoutException.class);
  }

  @Test
  void closing_a_member_cancels_its_pending_futures_and_all_later_ones() {
    CompletableFuture<Integer> done = unguarded();
    done.complete(1);
    List<CompletableFuture<Integer>> open = List.of(unguarded(), guarded());
    replies.close();
    assertThat(done.join()).isEqualTo(1);
    assertThat(open).allSatisfy(RepliesTest::assertCancelled);
    assertCancelled(unguarded());
    assertCancelled(guarded());
  }

  private static void assertCancelled(CompletableFuture<?> future) {
    assertThatThrownBy(() -> future.getNow(null)).isInstanceOf(CancellationException.class)
        .hasStackTraceContaining("CancellationException: n1 was closed");
  }
}
