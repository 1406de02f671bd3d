package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.MembershipConfig;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs random schedules as {@code rollcall simulate} does. */
class SimulationRunsTest {
  private static final long FIRST_SEED = Long.getLong("rollcall.seed", 1);

  @Test
  void the_random_schedules_of_two_seeds_violate_no_property() {
    assertNoViolations(2, 2);
  }

  @Test
  @Tag("slow")
  void the_random_schedules_of_250_seeds_violate_no_property() {
    SimulationRuns runs = assertNoViolations(250, 10);

    assertThat(runs.missing()).as("asked for, but never happened").isEmpty();
    assertThat(runs.refused()).as("stale writes").isPositive();
  }

  @Test
  void an_interrupt_stops_the_workers() throws InterruptedException {
    Schedule idle = new Schedule(1, 1, MembershipConfig.DEFAULT, false, Duration.ofSeconds(1), List.of());
    SimulationRuns runs = new SimulationRuns(MemberActions.STANDARD, false);
    Thread caller = Thread.currentThread();
    CompletableFuture<Thread> worker = new CompletableFuture<>();
    CompletableFuture<Void> returned = new CompletableFuture<>();

    assertThatThrownBy(() -> runs.run(1, List.of(idle, idle).iterator(), result -> {
      if (worker.complete(Thread.currentThread())) {
        caller.interrupt();
        returned.join();
        Thread.interrupted(); // As a simulated application may do.
      }
    })).hasMessageContaining("interrupted");
    returned.complete(null);

    assertThat(Thread.interrupted()).isTrue();
    worker.join().join();
    assertThat(runs.done()).isOne();
  }

  /** Only one seed in {@code period} includes simulated applications, which slow a run. */
  private static SimulationRuns assertNoViolations(int seeds, int period) {
    ScheduleGenerator generator = new ScheduleGenerator(5, Duration.ofMinutes(5), ScheduleGenerator.RATES);
    ScheduleGenerator withApplications =
        new ScheduleGenerator(5, Duration.ofMinutes(5), ScheduleGenerator.WITH_APPLICATIONS);
    SimulationRuns runs = new SimulationRuns(MemberActions.STANDARD, false);
    runs.run(Runtime.getRuntime().availableProcessors(),
        LongStream.range(FIRST_SEED, FIRST_SEED + seeds)
            .mapToObj(seed -> (seed % period == 0 ? withApplications : generator).generate(seed)).iterator(),
        result -> assertThat(result.violations()).as("seed %d", result.schedule().seed()).isEmpty());
    assertThat(runs.done()).isEqualTo(seeds);
    return runs;
  }
}
