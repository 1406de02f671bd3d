package dev.rollcall.conformance.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class TaskFailuresTest {
  /** A task that runs until somebody waits for it. */
  private static final class SlowTask extends CompletableFuture<String> {
    @Override
    public String get() throws InterruptedException, ExecutionException {
      complete("done");
      return super.get();
    }
  }

  @Test
  void the_first_failure_is_thrown_only_after_all_tasks_have_ended() {
    RuntimeException first = new IllegalStateException("first");
    SlowTask slow = new SlowTask();
    List<CompletableFuture<String>> tasks = List.of(CompletableFuture.failedFuture(first),
        CompletableFuture.failedFuture(new AssertionError("second")), slow);

    assertThatThrownBy(() -> TaskFailures.awaitAll(tasks)).isSameAs(first);
    assertThat(slow).isCompleted();
  }
}
