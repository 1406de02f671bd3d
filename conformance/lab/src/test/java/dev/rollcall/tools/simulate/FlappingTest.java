package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the rejoin backoff of a node that crashes soon after each start. */
class FlappingTest {
  private static final int NODES = 5;
  private static final Duration UP = Duration.ofSeconds(5);
  private static final Duration HOUR = Duration.ofHours(1);

  private static VirtualCluster cluster(MemberSettings settings) {
    VirtualCluster cluster = VirtualCluster.of(MembershipConfig.DEFAULT, settings, true, 1);
    for (int i = 0; i < NODES; i++) {
      cluster.fleet.add().start();
    }
    cluster.awaitRecovery();
    cluster.pass(Duration.ofMinutes(1));
    return cluster;
  }

  private static long viewsWhileOneCrashes(VirtualCluster cluster, Duration time) {
    FleetMember flapping = cluster.other();
    FleetMember steady = cluster.primary();
    long before = steady.process().view().number();
    Duration end = cluster.fleet.time().now().plus(time);
    while (cluster.fleet.time().now().compareTo(end) < 0) {
      crashSoon(cluster, flapping);
    }
    return steady.process().view().number() - before;
  }

  private static void crashSoon(VirtualCluster cluster, FleetMember member) {
    cluster.await(member + " is a member", () -> cluster.isMember(member), Duration.ofMinutes(7));
    cluster.pass(UP);
    member.crash();
    member.start();
  }

  @Test
  @Tag("slow")
  void rejoin_backoff_limits_the_view_changes_caused_by_a_crash_loop() {
    MemberSettings settings = MemberSettings.of(MembershipConfig.DEFAULT);
    long undamped = viewsWhileOneCrashes(cluster(settings.withRejoinDelay(Duration.ZERO)), HOUR);
    VirtualCluster cluster = cluster(settings);
    long damped = viewsWhileOneCrashes(cluster, HOUR);
    assertThat(undamped).isGreaterThan(300);
    assertThat(damped).isLessThan(45);
    cluster.assertNoViolations();
  }

  @Test
  void rejoin_backoff_is_reset_after_a_stable_period() {
    VirtualCluster cluster = cluster(MemberSettings.of(MembershipConfig.DEFAULT));
    FleetMember flapping = cluster.other();
    for (int i = 0; i < 5; i++) {
      crashSoon(cluster, flapping);
    }
    cluster.await("the node reports its rejoin backoff",
        () -> flapping.api().health().complainsOf(Complaint.Code.JOIN_WAITING)
            && flapping.api().health().toString().contains("failed 5 times"),
        cluster.timeouts(2, 0));
    cluster.await("the node is a member again", () -> cluster.isMember(flapping), Duration.ofMinutes(5));
    cluster.pass(cluster.settings.rejoinDelay().multipliedBy(2));
    flapping.crash();
    flapping.start();
    cluster.await("the node is a member at once", () -> cluster.isMember(flapping), cluster.timeouts(1, 2));
  }

  @Test
  void repeated_restarts_of_the_whole_cluster_cause_no_rejoin_backoff() {
    VirtualCluster cluster = cluster(MemberSettings.of(MembershipConfig.DEFAULT));
    for (int i = 0; i < 6; i++) {
      cluster.members().forEach(FleetMember::crash);
      cluster.members().forEach(FleetMember::start);
      cluster.await("there is a primary", () -> cluster.fleet.primary().isPresent(), cluster.timeouts(2, 4));
      cluster.await("all are members", cluster::hasRecovered, cluster.settings.recoveryBound(cluster.config, 0));
    }
    cluster.assertNoViolations();
  }

  @Test
  void nodes_in_a_crash_loop_still_replace_a_dead_primary() {
    VirtualCluster cluster = cluster(MemberSettings.of(MembershipConfig.DEFAULT));
    for (int i = 0; i < 8; i++) {
      List<FleetMember> failing = cluster.members().stream().filter(member -> !member.isPrimary()).toList();
      failing.forEach(FleetMember::crash);
      cluster.pass(cluster.timeouts(1, 1));
      failing.forEach(FleetMember::start);
      cluster.pass(cluster.timeouts(1, 1));
    }
    cluster.primary().crash();
    cluster.await("there is a primary", () -> cluster.fleet.primary().isPresent(), cluster.timeouts(4, 4));
    cluster.assertNoViolations();
  }
}
