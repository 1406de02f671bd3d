package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ParallelTasksTest {
  private static final Callable<String> ENDLESS = () -> {
    new CountDownLatch(1).await();
    return "endless";
  };

  @Test
  void results_are_returned_in_task_order() throws InterruptedException {
    CountDownLatch secondHasEnded = new CountDownLatch(1);
    List<Callable<String>> jobs = List.of(() -> {
      secondHasEnded.await();
      return "first";
    }, () -> {
      secondHasEnded.countDown();
      return "second";
    });
    assertThat(ParallelTasks.run(2, jobs, () -> false)).containsExactly("first", "second");
  }

  @Test
  void an_early_stop_interrupts_the_remaining_tasks_and_omits_their_results() throws InterruptedException {
    AtomicInteger asked = new AtomicInteger();
    List<Callable<String>> jobs = List.of(ENDLESS, () -> "one", () -> "two", ENDLESS);
    assertThat(ParallelTasks.run(2, jobs, () -> asked.incrementAndGet() > 2)).containsExactly("one", "two");
  }

  @Test
  void a_task_failure_is_thrown_without_waiting_for_earlier_tasks() {
    assertThatThrownBy(() -> ParallelTasks.run(2, List.of(ENDLESS, () -> {
      throw new IllegalArgumentException("wrong");
    }), () -> false)).isInstanceOf(IllegalArgumentException.class).hasMessage("wrong");
  }
}
