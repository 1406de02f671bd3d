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

/** What happens to a future of the application that nothing has completed. */
class OpenFuturesTest {
  private final AtomicBoolean telling = new AtomicBoolean();
  private final OpenFutures futures = new OpenFutures("n1", new Supervisor(failure -> {}));

  @Test
  void when_a_listener_waits_for_what_completes_after_it_then_that_fails_at_once() throws Exception {
    CompletableFuture<Integer> future = futures.completedAfter(telling::get);
    CompletableFuture<Integer> dependent = future.thenApply(value -> value + 1);
    telling.set(true);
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
  void when_the_member_is_closed_then_all_futures_end_and_so_do_later_ones() {
    CompletableFuture<Integer> done = futures.completedAnywhere();
    done.complete(1);
    List<CompletableFuture<Integer>> open = List.of(futures.completedAnywhere(), futures.completedAfter(telling::get));
    futures.close();
    assertThat(done.join()).isEqualTo(1);
    assertThat(open).allSatisfy(OpenFuturesTest::wasCancelled);
    wasCancelled(futures.completedAnywhere());
    wasCancelled(futures.completedAfter(telling::get));
  }

  private static void wasCancelled(CompletableFuture<?> future) {
    assertThatThrownBy(() -> future.getNow(null)).isInstanceOf(CancellationException.class)
        .hasStackTraceContaining("CancellationException: n1 was closed");
  }
}
