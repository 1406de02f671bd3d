package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.Transaction;
import dev.rollcall.testkit.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The blocking lock samples of docs/elections-and-locks.md under faults. {@link SamplesUnderFaultsTest} runs these
 * methods, and {@link AsyncLockExampleTest} the asynchronous sample.
 */
final class LockScenarios {
  private LockScenarios() {}

  static void a_lock_passes_to_the_waiter_and_is_free_afterwards(Scenario scenario) {
    TestNode holder = scenario.start();
    TestNode waiter = scenario.start();
    Future<?> first = scenario.repeatUntil(scenario::isHeldUp,
        () -> PatternExamples.withLock(holder.member(), "stock", fence -> scenario.write(holder.store(), fence)));
    scenario.awaitHeldUp();
    Future<?> second = scenario.repeatUntil(() -> scenario.laterWrites() > 0,
        () -> PatternExamples.withLock(waiter.member(), "stock", fence -> scenario.write(waiter.store(), fence)));

    scenario.assertFailover(holder);
    scenario.await("both calls have ended", () -> first.isDone() && second.isDone());
    scenario.await("the lock is free", () -> waiter.member().election("lock-stock").leader().join().isEmpty());
  }

  static void later_ticks_run_on_a_schedule_that_never_ends_and_no_recorded_tick_runs_again(Scenario scenario) {
    TestNode holder = scenario.start();
    long began = System.nanoTime();
    List<Future<?>> schedules = new ArrayList<>();
    for (TestNode node : List.of(holder, scenario.start())) {
      schedules.add(scenario.schedule(() -> {
        // A tick lasts several periods of the schedule, so that each one is attempted again after it is done.
        long tick = 1 + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began) / 200;
        try {
          PatternExamples.oncePerTick(node.member(), node.store(), tick,
              fence -> scenario.write(node.store(), fence, transaction -> tick - recordedTick(transaction)));
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }));
      scenario.awaitHeldUp();
    }

    scenario.assertFailover(holder);
    long before = scenario.laterWrites();
    scenario.await("three more ticks have run", () -> scenario.laterWrites() >= before + 3);
    assertThat(schedules).as("the schedules").noneMatch(Future::isDone);
    assertThat(scenario.writes()).as("ticks since the last recorded one").allMatch(write -> write.value() > 0);
  }

  private static long recordedTick(Transaction transaction) {
    Bytes recorded = transaction.get(Bytes.utf8("nightly/last-tick"));
    return recorded == null ? 0 : recorded.littleEndianLong();
  }
}
