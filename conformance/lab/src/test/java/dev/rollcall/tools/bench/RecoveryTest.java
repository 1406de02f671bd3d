package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.runtime.Environments;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.ScheduleFile;
import dev.rollcall.tools.simulate.schedule.Simulation;
import dev.rollcall.tools.simulate.schedule.SimulationResult;
import dev.rollcall.tools.simulate.schedule.SimulationRuns;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the recovery time of simulated clusters after random fault histories. */
@Tag("slow")
class RecoveryTest {
  private static final int HISTORIES = 200;
  private static final MembershipConfig DEFAULTS = MembershipConfig.DEFAULT;
  private static final Duration LIMIT = Duration.ofSeconds(12);

  private static RecoveryOptions options(Duration failureTimeout, List<Integer> nodes, int histories, long seed) {
    return new RecoveryOptions(DEFAULTS.leaseDuration(), failureTimeout, nodes, List.of(true, false), List.of(1, 2),
        histories, seed);
  }

  private static void assertAllRecoverWithinBound(RecoveryOptions options) {
    List<RecoveryRow.Result> results = new ArrayList<>();
    SimulationRuns runs = new SimulationRuns(MemberActions.STANDARD, false);
    runs.run(Runtime.getRuntime().availableProcessors(), options.schedules().iterator(),
        result -> results.add(RecoveryRow.Result.of(result, result.recovery().bound())));
    assertThat(runs.failures()).extracting(result -> result.schedule().seed() + " " + result.violations()).isEmpty();
    assertThat(results).hasSize(options.histories()).allMatch(RecoveryRow.Result::isFine);
    assertThat(results).as("some recoveries take longer than the failure timeout")
        .anyMatch(result -> result.took().filter(time -> time.compareTo(options.failureTimeout()) > 0).isPresent());
  }

  @Test
  void clusters_recover_from_random_faults_within_the_bound() {
    assertAllRecoverWithinBound(options(DEFAULTS.failureTimeout(), List.of(3, 4, 5, 7, 9), HISTORIES, 1));
  }

  @Test
  void the_recovery_bound_holds_if_the_failure_timeout_expires_between_polls() {
    assertAllRecoverWithinBound(options(Duration.ofMillis(15_010), List.of(12, 20, 40), 9, 1001));
  }

  /**
   * Replays fault schedules that used to exceed the recovery time bound. There were three causes. (1) Members monitor
   * only a few nodes at a time, so they detected dead nodes in successive batches (seeds 300886, 6049). (2) A dead node
   * was marked as failed before its monitor noticed. (3) Nodes that were leaving kept dead nodes from being monitored
   * (seeds 607129, 607428, 1165).
   */
  @ParameterizedTest(name = "seed {0}")
  @CsvSource({
      "50, 25102", "1014, 20339", "11115, 23401", "10985, 17871", "300886, 15326", "607129, 17296", "607428, 17016",
      "1165, 16715", "6049, 28566"})
  void fault_schedules_that_used_to_cause_slow_recovery_now_stay_within_the_recovery_time_bound(long seed,
      long tookMillis) throws IOException {
    String file = "/recovery/seed-" + seed + ".json";
    String text = new String(RecoveryTest.class.getResourceAsStream(file).readAllBytes(), StandardCharsets.UTF_8);
    // The faults begin at once, and are meant for members, so the joins must not wait for probes.
    MemberBuild build = Builds.withEnvironment(
        all -> Environments.withOptions(all, options -> options.withJoinAwaitsProbes(Optional.of(false))));
    SimulationResult result = new Simulation(ScheduleFile.read(file, text), build, false).run();
    assertThat(result.violations()).isEmpty();
    assertThat(result.recovery().took().orElseThrow().toMillis()).as("the pinned recovery time").isEqualTo(tookMillis);
  }

  @Test
  void the_recovery_benchmark_divides_its_runs_evenly_among_the_cluster_configurations() {
    RecoveryOptions options = options(DEFAULTS.failureTimeout(), List.of(3, 5), 16, 7);
    List<Schedule> schedules = options.schedules().toList();
    assertThat(schedules).extracting(Schedule::seed).first().isEqualTo(7L);
    for (int nodes : options.nodes()) {
      for (boolean probing : options.probing()) {
        for (int votes : options.votes()) {
          assertThat(schedules.stream().filter(s -> s.nodes() == nodes && s.probes() == probing && s.votes() == votes))
              .hasSize(2);
        }
      }
    }
  }

  @Test
  void the_recovery_table_groups_adjacent_cluster_sizes_into_one_row_if_there_are_many_sizes() {
    List<RecoveryRow.Result> results = new ArrayList<>();
    for (int nodes = 3; nodes <= 14; nodes++) {
      Optional<Duration> took = nodes == 14 ? Optional.empty() : Optional.of(Duration.ofSeconds(nodes));
      results.add(new RecoveryRow.Result(nodes, true, 1, LIMIT, took, nodes < 12, true));
    }
    List<RecoveryRow> rows = RecoveryRow.of(results);
    assertThat(rows).extracting(row -> row.leastNodes() + ".." + row.mostNodes())
        .containsExactly("3..4", "5..6", "7..8", "9..10", "11..12", "13..14");
    RecoveryRow last = rows.get(5);
    assertThat(last.histories()).isEqualTo(2);
    assertThat(last.never()).isEqualTo(1);
    assertThat(last.above()).isEqualTo(2);
    assertThat(last.maxMillis()).isEqualTo(13_000);
  }
}
