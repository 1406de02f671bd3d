package dev.rollcall.comparison.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.comparison.candidate.Peer;
import dev.rollcall.comparison.server.FdbServer;
import dev.rollcall.comparison.server.Programs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanTest {
  private static Plan plan(Scenario scenario, Optional<Duration> limit) {
    return new Plan(List.of(Peer.ETCD), List.of(scenario), 3, limit, Duration.ofSeconds(3), List.of(Duration.ZERO),
        Duration.ofSeconds(5), 1, new Programs("fdbserver", "fdbcli", "etcd"), FdbServer.Engine.SSD);
  }

  @Test
  void without_a_time_limit_the_benchmark_runs_exactly_the_requested_number_of_rounds() {
    Plan plan = plan(Scenario.PAUSE, Optional.empty());
    assertThat(plan.allowsRound(2, Duration.ofDays(1), Duration.ofDays(1))).isTrue();
    assertThat(plan.allowsRound(3, Duration.ZERO, Duration.ZERO)).isFalse();
  }

  @Test
  void only_the_first_benchmark_round_may_exceed_the_time_limit() {
    Plan plan = plan(Scenario.PAUSE, Optional.of(Duration.ofSeconds(100)));
    assertThat(plan.allowsRound(1, Duration.ofSeconds(70), Duration.ofSeconds(30))).isTrue();
    assertThat(plan.allowsRound(1, Duration.ofSeconds(71), Duration.ofSeconds(30))).isFalse();
    assertThat(plan.allowsRound(0, Duration.ofSeconds(200), Duration.ZERO)).isTrue();
  }

  @Test
  void the_benchmark_runs_no_rounds_if_no_selected_scenario_injects_a_fault() {
    assertThat(plan(Scenario.IDLE, Optional.empty()).allowsRound(0, Duration.ZERO, Duration.ZERO)).isFalse();
  }

  @Test
  void the_lock_benchmark_does_not_count_as_a_scenario_that_injects_a_fault() {
    assertThat(plan(Scenario.LOCKS, Optional.empty()).faults()).isEmpty();
  }
}
