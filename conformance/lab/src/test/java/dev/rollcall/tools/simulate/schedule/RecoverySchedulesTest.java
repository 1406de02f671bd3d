package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that these schedules leave the members something to recover from. The stage "members" runs them all. */
class RecoverySchedulesTest {
  private static final Map<ScheduledAction, Schedule> SCHEDULES = RecoverySchedules.all(1);

  static Set<ScheduledAction> faults() {
    return SCHEDULES.keySet();
  }

  @ParameterizedTest
  @MethodSource("faults")
  @Tag("slow")
  void the_fault_occurs(ScheduledAction fault) {
    SimulationResult result = new Simulation(SCHEDULES.get(fault), MemberActions.STANDARD, false).run();

    assertThat(result.happened().getOrDefault(fault, 0L)).isPositive();
  }

  @Test
  void slow_read_versions_make_a_member_count_the_store_as_throttled() {
    Simulation simulation =
        new Simulation(SCHEDULES.get(ScheduledAction.SLOW_READ_VERSION), MemberActions.STANDARD, false);
    Fleet fleet = simulation.fleet();
    AtomicBoolean wasThrottled = new AtomicBoolean();
    fleet.afterEachRun(() -> {
      FleetMember n1 = fleet.node(1);
      wasThrottled.compareAndSet(false, n1.isRunning() && n1.api().health().storeThrottled());
    });

    assertThat(simulation.run().violations()).isEmpty();
    assertThat(wasThrottled).isTrue();
  }
}
