package dev.rollcall.tools.simulate;

import dev.rollcall.MembershipConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests recovery after all nodes lose power at once and only some of them restart. */
class PowerCycleTest {
  private static final Duration OFF = Duration.ofSeconds(5);

  private static VirtualCluster powerCycle(int nodes, int missing, boolean probing, int votes) {
    VirtualCluster cluster = VirtualCluster.of(nodes, probing, MembershipConfig.DEFAULT.withVotes(votes), 1);
    cluster.placeActors(cluster.node(1), nodes);
    List<FleetMember> members = cluster.members();
    members.forEach(FleetMember::crash);
    cluster.pass(OFF);
    members.subList(missing, nodes).forEach(FleetMember::start);
    return cluster;
  }

  @ParameterizedTest(name = "{0} nodes, {1} never back, probes {2}, votes {3}")
  @CsvSource({
      "3, 1, true, 1", "5, 1, true, 1", "7, 1, true, 1", "3, 1, false, 1", "5, 1, false, 1", "7, 1, false, 1",
      "3, 1, true, 2", "5, 1, true, 2", "7, 1, true, 2", "2, 1, true, 1", "5, 3, true, 2", "5, 4, true, 1"})
  void a_primary_is_elected_after_a_power_failure_even_if_some_nodes_never_restart(
      int nodes, int missing, boolean probing, int votes) {
    VirtualCluster cluster = powerCycle(nodes, missing, probing, votes);
    cluster.await("there is a primary", () -> cluster.fleet.primary().isPresent(), cluster.timeouts(2, 4));
    cluster.awaitRecovery();
    cluster.assertNoViolations();
  }

  @ParameterizedTest(name = "{0} nodes, {1} never back, probes {2}, votes {3}")
  @CsvSource({
      "3, 2, true, 1", "7, 6, true, 1", "7, 6, false, 1", "7, 5, true, 2", "7, 5, false, 2", "15, 14, true, 1",
      "40, 36, true, 1", "40, 36, false, 1", "40, 38, true, 2"})
  void the_few_nodes_that_restart_after_a_power_failure_recover_within_the_recovery_time_bound(int nodes, int missing,
      boolean probing, int votes) {
    VirtualCluster cluster = powerCycle(nodes, missing, probing, votes);
    cluster.await("the cluster has recovered", cluster::hasRecovered,
        cluster.settings.recoveryBound(cluster.config, missing));
    cluster.assertNoViolations();
  }
}
