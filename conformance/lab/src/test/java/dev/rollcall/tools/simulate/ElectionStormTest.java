package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ElectionStormTest {
  private static SimulationResult run(long seed, Map<ScheduledAction, Double> more) {
    Map<ScheduledAction, Double> rates = new HashMap<>(ScheduleGenerator.RATES);
    rates.putAll(more);
    return new Simulation(new ScheduleGenerator(5, Duration.ofMinutes(5), rates).generate(seed),
        MemberActions.STANDARD, false).run();
  }

  @Test
  void when_members_stand_for_elections_in_storms_then_each_has_one_leader_and_in_the_end_has_one() {
    long campaigns = LongStream.rangeClosed(1, 60).mapToObj(seed -> run(seed, Map.of(ScheduledAction.CAMPAIGN, 10.0)))
        .peek(result -> assertThat(result.violations()).as("seed " + result.schedule().seed()).isEmpty())
        .mapToLong(result -> result.happened().getOrDefault(ScheduledAction.CAMPAIGN, 0L)).sum();
    assertThat(campaigns).isGreaterThan(200);
  }

  @Test
  void when_no_elections_are_asked_for_then_random_schedules_have_none() {
    assertThat(ScheduleGenerator.RATES).doesNotContainKeys(ScheduledAction.CAMPAIGN, ScheduledAction.RESIGN);
  }
}
