package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.nonPrimary;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the rejoin backoff of a node that crashes soon after each start. */
class FlappingTest {
  private static final int NODES = 5;
  private static final Duration UP = Duration.ofSeconds(5);
  private static final Duration HOUR = Duration.ofHours(1);

  private static Fleet cluster(MemberSettings settings) {
    Fleet fleet = Fleets.checked(MembershipConfig.DEFAULT, settings, true, 1);
    Fleets.settle(fleet, NODES);
    return fleet;
  }

  private static long viewsWhileOneCrashes(Fleet fleet, Duration time) {
    FleetMember flapping = nonPrimary(fleet);
    FleetMember steady = fleet.primary().orElseThrow();
    long before = steady.process().view().number();
    Duration end = fleet.time().now().plus(time);
    while (fleet.time().now().compareTo(end) < 0) {
      crashSoon(fleet, flapping);
    }
    return steady.process().view().number() - before;
  }

  private static void crashSoon(Fleet fleet, FleetMember member) {
    await(fleet, member + " is a member", member::isMember, Duration.ofMinutes(7));
    fleet.time().pass(UP);
    member.crash();
    member.start();
  }

  @Test
  @Tag("slow")
  void rejoin_backoff_limits_the_view_changes_caused_by_a_crash_loop() {
    MemberSettings settings = MemberSettings.of(MembershipConfig.DEFAULT);
    long undamped = viewsWhileOneCrashes(cluster(settings.withRejoinDelay(Duration.ZERO)), HOUR);
    Fleet fleet = cluster(settings);
    long damped = viewsWhileOneCrashes(fleet, HOUR);
    assertThat(undamped).isGreaterThan(300);
    assertThat(damped).isLessThan(45);
    assertNoViolations(fleet);
  }

  @Test
  @Tag("slow")
  void rejoin_backoff_is_reset_after_a_stable_period() {
    Fleet fleet = cluster(MemberSettings.of(MembershipConfig.DEFAULT));
    FleetMember flapping = nonPrimary(fleet);
    for (int i = 0; i < 5; i++) {
      crashSoon(fleet, flapping);
    }
    await(fleet, "the node reports its rejoin backoff",
        () -> flapping.api().health().complainsOf(Complaint.Code.JOIN_WAITING)
            && flapping.api().health().toString().contains("failed 5 times"),
        timeouts(fleet, 2, 0));
    await(fleet, "the node is a member again", flapping::isMember, Duration.ofMinutes(5));
    fleet.time().pass(fleet.settings().rejoinDelay().multipliedBy(2));
    flapping.crash();
    flapping.start();
    await(fleet, "the node is a member at once", flapping::isMember, timeouts(fleet, 1, 2));
  }

  @Test
  void repeated_restarts_of_the_whole_cluster_cause_no_rejoin_backoff() {
    Fleet fleet = cluster(MemberSettings.of(MembershipConfig.DEFAULT));
    for (int i = 0; i < 6; i++) {
      fleet.members().forEach(FleetMember::crash);
      fleet.members().forEach(FleetMember::start);
      await(fleet, "there is a primary", () -> fleet.primary().isPresent(), timeouts(fleet, 2, 4));
      await(fleet, "all are members", fleet::hasRecovered, fleet.settings().recoveryBound(fleet.config(), 0));
    }
    assertNoViolations(fleet);
  }

  @Test
  void nodes_in_a_crash_loop_still_replace_a_dead_primary() {
    Fleet fleet = cluster(MemberSettings.of(MembershipConfig.DEFAULT));
    for (int i = 0; i < 8; i++) {
      List<FleetMember> failing = fleet.members().stream().filter(member -> !member.isPrimary()).toList();
      failing.forEach(FleetMember::crash);
      fleet.time().pass(timeouts(fleet, 1, 1));
      failing.forEach(FleetMember::start);
      fleet.time().pass(timeouts(fleet, 1, 1));
    }
    fleet.primary().orElseThrow().crash();
    await(fleet, "there is a primary", () -> fleet.primary().isPresent(), timeouts(fleet, 4, 4));
    assertNoViolations(fleet);
  }
}
