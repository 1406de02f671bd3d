package dev.rollcall.conformance.verify.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ParallelTasksTest {
  private static final Callable<String> ENDLESS = () -> {
    new CountDownLatch(1).await();
    return "endless";
  };

  @Test
  void tasks_run_concurrently_and_all_are_awaited() throws InterruptedException {
    CountDownLatch secondHasEnded = new CountDownLatch(1);
    AtomicInteger ended = new AtomicInteger();
    List<Callable<Integer>> jobs = List.of(() -> {
      secondHasEnded.await();
      return ended.incrementAndGet();
    }, () -> {
      secondHasEnded.countDown();
      return ended.incrementAndGet();
    });
    ParallelTasks.run(2, jobs, () -> false);
    assertThat(ended).hasValue(2);
  }

  @Test
  void an_early_stop_interrupts_the_remaining_tasks() throws InterruptedException {
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch interrupted = new CountDownLatch(1);
    AtomicInteger asked = new AtomicInteger();
    List<Callable<String>> jobs = List.of(() -> {
      started.countDown();
      try {
        return ENDLESS.call();
      } finally {
        interrupted.countDown();
      }
    }, () -> {
      started.await();
      return "one";
    });
    ParallelTasks.run(2, jobs, () -> asked.incrementAndGet() > 1);
    assertThat(interrupted.await(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void a_task_failure_is_thrown_without_waiting_for_earlier_tasks() {
    assertThatThrownBy(() -> ParallelTasks.run(2, List.of(ENDLESS, () -> {
      throw new IllegalArgumentException("wrong");
    }), () -> false)).isInstanceOf(IllegalArgumentException.class).hasMessage("wrong");
  }
}
