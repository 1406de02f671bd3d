package dev.rollcall.runtime.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimerQueueTest {
  private final TimerQueue timers = new TimerQueue();
  private final List<String> done = new ArrayList<>();

  private TimerQueue.ScheduledTask at(long nanos, String name) {
    return timers.at(nanos, () -> done.add(name));
  }

  @Test
  void due_tasks_run_once_in_deadline_order_and_then_in_insertion_order() {
    at(20, "late");
    at(10, "first");
    at(10, "second");
    timers.runDue(9);
    assertThat(done).isEmpty();
    timers.runDue(10);
    assertThat(done).containsExactly("first", "second");
    timers.runDue(25);
    timers.runDue(25);
    assertThat(done).containsExactly("first", "second", "late");
  }

  @Test
  void a_cancelled_task_does_not_run() {
    TimerQueue.ScheduledTask due = at(10, "cancelled");
    at(10, "done");
    timers.cancel(due);
    timers.cancel(due);
    timers.runDue(10);
    assertThat(done).containsExactly("done");
  }

  @Test
  void the_timer_queue_reports_the_time_until_the_next_deadline() {
    assertThat(timers.nanosToNext(5)).isEqualTo(Long.MAX_VALUE);
    at(10, "one");
    assertThat(timers.nanosToNext(4)).isEqualTo(6);
    assertThat(timers.nanosToNext(10)).isZero();
    assertThat(timers.nanosToNext(11)).isZero();
  }

  @Test
  void a_task_scheduled_by_a_running_task_waits_for_the_next_iteration() {
    timers.at(10, () -> at(10, "again"));
    timers.runDue(10);
    assertThat(done).isEmpty();
    timers.runDue(10);
    assertThat(done).containsExactly("again");
  }

  @Test
  void deadlines_stay_ordered_when_the_clock_overflows() {
    at(Long.MIN_VALUE + 5, "after");
    at(Long.MAX_VALUE - 5, "before");
    assertThat(timers.nanosToNext(Long.MAX_VALUE - 7)).isEqualTo(2);
    timers.runDue(Long.MAX_VALUE);
    assertThat(done).containsExactly("before");
    assertThat(timers.nanosToNext(Long.MAX_VALUE)).isEqualTo(6);
    timers.runDue(Long.MIN_VALUE + 5);
    assertThat(done).containsExactly("before", "after");
  }
}
