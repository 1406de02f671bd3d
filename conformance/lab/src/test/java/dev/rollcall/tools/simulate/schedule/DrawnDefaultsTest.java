package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.tools.simulate.cluster.BuilderOption;
import dev.rollcall.tools.simulate.cluster.CloseCallers.Caller;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that random schedules run what users run: the builder's defaults, and {@code close()} from any code. */
class DrawnDefaultsTest {
  private static final NodeId CLOSER = NodeId.of("n2");

  @Test
  void random_schedules_draw_each_default_each_override_and_each_caller() {
    Map<ScheduledAction, Double> rates = new HashMap<>(ScheduleGenerator.WITH_APPLICATIONS);
    rates.put(ScheduledAction.NODE_CLOSE, 5.0);
    ScheduleGenerator generator = new ScheduleGenerator(4, Duration.ofMinutes(2), rates);

    List<Schedule> schedules = LongStream.range(0, 100).mapToObj(generator::generate).toList();

    assertThat(BuilderOption.values()).allSatisfy(option -> assertThat(schedules)
        .map(schedule -> schedule.members().defaults().contains(option)).contains(true, false));
    assertThat(schedules.stream().flatMap(schedule -> schedule.entries().stream())
        .filter(entry -> entry.action() == ScheduledAction.CLOSE_FROM).map(entry -> (Caller) entry.argument()))
        .contains(Caller.values());
  }

  @ParameterizedTest
  @EnumSource
  void each_caller_closes_its_member_which_leaves(Caller caller) {
    List<Entry> entries = List.of(new Entry(Duration.ofSeconds(5), ScheduledAction.CLOSE_FROM, List.of(CLOSER), caller),
        new Entry(Duration.ofSeconds(6), ScheduledAction.PRIMARY_RESIGN, List.of(), null));
    Schedule.Members members =
        new Schedule.Members(Duration.ofDays(1), true, List.of(BuilderOption.LEAVE_ON_CLOSE, BuilderOption.DRAIN));
    Simulation simulation = new Simulation(new Schedule(1, 2, MembershipConfig.DEFAULT, false, Duration.ofSeconds(15),
        entries, Schedule.NO_LATENCY, members), MemberActions.STANDARD, false);

    SimulationResult result = simulation.run();

    assertThat(result.violations()).isEmpty();
    assertThat(result.happened()).containsEntry(ScheduledAction.CLOSE_FROM, 1L);
    assertThat(simulation.fleet().registry().state(CLOSER)).isEqualTo(NodeState.LEFT);
  }
}
