package dev.rollcall.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.LeastLoaded;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.dispatch.Replies.Promise;
import dev.rollcall.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what becomes of a lookup that waits for a thread. */
class QueuedReadsTest {
  private final List<Runnable> tasks = new ArrayList<>();
  private final ManualMember n1 =
      new ManualMember("n1", new MemoryStore(), Runnable::run, tasks::add, Runnable::run, new LeastLoaded());
  private final Dispatcher dispatcher = n1.core().dispatcher;
  private final Promise<Integer> promise = dispatcher.replies.open(ReplyKind.REQUEST);
  private final CompletableFuture<Integer> answer = promise.future();
  private final AtomicInteger reads = new AtomicInteger();

  @BeforeEach
  void queueRead() {
    dispatcher.read(reads::incrementAndGet, promise.reply());
  }

  @Test
  void a_cancelled_read_is_removed_from_the_queue() {
    answer.cancel(false);
    tasks.forEach(Runnable::run);

    assertThat(dispatcher.workers.executor().tasksBegun()).isZero();
  }

  @Test
  void the_result_of_a_read_does_not_wait_behind_later_reads() {
    dispatcher.read(reads::incrementAndGet, dispatcher.replies.<Integer>open(ReplyKind.REQUEST).reply());
    CompletableFuture<Integer> readsAtDelivery = answer.thenApply(_ -> reads.get());
    tasks.get(0).run();

    assertThat(readsAtDelivery).isCompletedWithValue(1);
    assertThat(reads).hasValue(2);
  }

  @Test
  void a_read_that_has_timed_out_is_skipped() {
    answer.completeExceptionally(new TimeoutException());
    tasks.forEach(Runnable::run);

    assertThat(reads).hasValue(0);
  }

  @Test
  void closing_skips_a_read_without_searching_the_queue_for_it() {
    dispatcher.replies.close();
    tasks.forEach(Runnable::run);

    assertThat(answer).isCancelled();
    assertThat(dispatcher.workers.executor().tasksBegun()).as("tasks that stayed in the queue").isOne();
    assertThat(reads).hasValue(0);
  }
}
