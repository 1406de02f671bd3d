package dev.rollcall.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.runtime.loop.Supervisor;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Tests deadlock detection and cancellation for the futures that a member returns to the application. */
class OpenFuturesTest {
  private final AtomicBoolean inCallback = new AtomicBoolean();
  private final OpenFutures futures = new OpenFutures("n1", new Supervisor(failure -> {}));

  @Test
  void a_listener_that_waits_for_a_future_queued_behind_it_fails_instead_of_deadlocking() throws Exception {
    CompletableFuture<Integer> future = futures.completedAfter(inCallback::get);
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
  void closing_a_member_cancels_its_pending_futures_and_all_later_ones() {
    CompletableFuture<Integer> done = futures.completedAnywhere();
    done.complete(1);
    List<CompletableFuture<Integer>> open =
        List.of(futures.completedAnywhere(), futures.completedAfter(inCallback::get));
    futures.close();
    assertThat(done.join()).isEqualTo(1);
    assertThat(open).allSatisfy(OpenFuturesTest::assertCancelled);
    assertCancelled(futures.completedAnywhere());
    assertCancelled(futures.completedAfter(inCallback::get));
  }

  private static void assertCancelled(CompletableFuture<?> future) {
    assertThatThrownBy(() -> future.getNow(null)).isInstanceOf(CancellationException.class)
        .hasStackTraceContaining("CancellationException: n1 was closed");
  }
}
