package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.simulate.cluster.MemberActions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ElectionsUnderFaultsTest {
  private static SimulationResult run(long seed, Map<ScheduledAction, Double> more) {
    Map<ScheduledAction, Double> rates = new HashMap<>(ScheduleGenerator.RATES);
    rates.putAll(more);
    return new Simulation(new ScheduleGenerator(5, Duration.ofMinutes(5), rates).generate(seed),
        MemberActions.STANDARD, false).run();
  }

  @Test
  void an_election_has_at_most_one_leader_during_faults_and_exactly_one_leader_after_recovery() {
    long campaigns = LongStream.rangeClosed(1, 60).mapToObj(seed -> run(seed, Map.of(ScheduledAction.CAMPAIGN, 10.0)))
        .peek(result -> assertThat(result.violations()).as("seed " + result.schedule().seed()).isEmpty())
        .mapToLong(result -> result.happened().getOrDefault(ScheduledAction.CAMPAIGN, 0L)).sum();
    assertThat(campaigns).isGreaterThan(200);
  }

  @Test
  void random_schedules_have_no_elections_by_default() {
    assertThat(ScheduleGenerator.RATES).doesNotContainKeys(ScheduledAction.CAMPAIGN, ScheduledAction.RESIGN);
  }
}
