package dev.rollcall.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** Tests that a task which was accepted at the thread limit still runs if none of those threads comes. */
class TaskQueueTest {
  private static final Executor SHUT_DOWN = task -> {
    throw new RejectedExecutionException();
  };
  private static final Executor OUT_OF_THREADS = task -> {
    throw new OutOfMemoryError("unable to create native thread");
  };

  private final List<String> ran = new ArrayList<>();

  @Test
  void after_a_shutdown_the_last_rejected_caller_runs_the_accepted_tasks() {
    TaskQueue queue = new TaskQueue(2);
    Runnable first = queue.add(() -> ran.add("first"), SHUT_DOWN);
    Runnable second = queue.add(() -> ran.add("second"), SHUT_DOWN);
    queue.add(() -> ran.add("accepted"), SHUT_DOWN).run();

    assertThatThrownBy(first::run).isInstanceOf(RejectedExecutionException.class);
    assertThat(ran).isEmpty();
    assertThatThrownBy(second::run).isInstanceOf(RejectedExecutionException.class);
    assertThat(ran).containsExactly("accepted");
    assertThat(queue.isIdle()).isTrue();
  }

  @Test
  void if_no_thread_can_be_created_the_accepted_tasks_wait_for_the_next_one() {
    TaskQueue queue = new TaskQueue(1);
    Runnable first = queue.add(() -> ran.add("first"), OUT_OF_THREADS);
    queue.add(() -> ran.add("accepted"), OUT_OF_THREADS).run();

    assertThatThrownBy(first::run).isInstanceOf(OutOfMemoryError.class);
    assertThat(ran).isEmpty();
    queue.add(() -> ran.add("later"), Runnable::run).run();
    assertThat(ran).containsExactly("accepted", "later");
  }
}
