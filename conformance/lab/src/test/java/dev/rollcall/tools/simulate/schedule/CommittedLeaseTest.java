package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the lease that the simulator derives, for a member that always denies having one. */
class CommittedLeaseTest {
  private static Entry at(int seconds, ScheduledAction action, Object argument) {
    return new Entry(Duration.ofSeconds(seconds), action, List.of(), argument);
  }

  /** Returns whether the lease is valid after 5, 20 and 35 seconds. */
  private static List<Boolean> validity(Entry... entries) {
    Schedule schedule = new Schedule(1, 1, MembershipConfig.DEFAULT, false, Duration.ofSeconds(40), List.of(entries));
    Simulation simulation =
        new Simulation(schedule, Builds.answering("leaseLeft", real -> _ -> Duration.ZERO), false);
    Fleet fleet = simulation.fleet();
    List<Boolean> samples = new ArrayList<>();
    for (int seconds : List.of(5, 20, 35)) {
      fleet.time().at(Duration.ofSeconds(seconds).toNanos(),
          () -> samples.add(fleet.members().get(0).simulated().lease().isValid()));
    }
    assertThat(simulation.run().violations()).as("the denial itself is the only fault")
        .allMatch(violation -> violation.why().startsWith("at rest, leaseLeft()"));
    return samples;
  }

  @ParameterizedTest
  @EnumSource(names = {"UNKNOWN_COMMITTED", "UNKNOWN_COMMITTED_LATER"})
  void a_heartbeat_with_an_unknown_outcome_counts_once_it_is_resolved(ScheduledAction fault) {
    assertThat(validity(at(1, fault, 1.0))).containsExactly(true, true, true);
  }

  @ParameterizedTest
  @EnumSource(names = {"UNKNOWN_NOT_COMMITTED", "CONFLICT_COMMITS"})
  void a_heartbeat_that_is_not_applied_does_not_count(ScheduledAction fault) {
    assertThat(validity(at(1, fault, 1.0), at(25, ScheduledAction.HEAL_STORE, null)))
        .containsExactly(true, false, true);
  }

  @ParameterizedTest
  @CsvSource({"UNKNOWN_COMMITTED, true", "UNKNOWN_NOT_COMMITTED, false"})
  void an_unresolved_join_has_an_incarnation_if_the_store_has_applied_it(ScheduledAction fault, boolean isApplied) {
    Schedule schedule = new Schedule(1, 1, MembershipConfig.DEFAULT, false, Duration.ofSeconds(10),
        List.of(at(1, ScheduledAction.NODE_LEAVE, null), at(5, fault, 1.0), at(6, ScheduledAction.NODE_JOIN, null)))
        .withLinks(List.of(new Latency(Duration.ofMillis(10), Duration.ZERO)));
    Simulation simulation = new Simulation(schedule, MemberActions.STANDARD, false);
    Fleet fleet = simulation.fleet();
    List<Boolean> isAhead = new ArrayList<>();
    fleet.afterEachRun(() -> fleet.members().stream().filter(FleetMember::isRunning)
        .map(member -> member.simulated().lease())
        .forEach(lease -> isAhead.add(lease.incarnationIn(fleet.store().snapshot()) > lease.incarnation())));

    assertThat(simulation.run().violations()).isEmpty();
    assertThat(isAhead.contains(true)).isEqualTo(isApplied);
  }

  @Test
  void the_lease_expires_while_the_monotonic_clock_is_suspended() {
    assertThat(validity(at(1, ScheduledAction.NODE_SUSPEND, null))).containsExactly(true, false, false);
  }

  @Test
  void the_lease_expires_although_the_wall_clock_is_set_back() {
    assertThat(
        validity(at(1, ScheduledAction.CUT_STORE, null), at(2, ScheduledAction.STEP_CLOCK, Duration.ofHours(-1))))
        .containsExactly(true, false, false);
  }

  @Test
  void a_leave_ends_the_lease() {
    assertThat(validity(at(19, ScheduledAction.NODE_LEAVE, null))).containsExactly(true, false, false);
  }
}
