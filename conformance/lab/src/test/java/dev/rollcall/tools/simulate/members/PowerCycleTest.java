package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.awaitRecovery;
import static dev.rollcall.tools.simulate.cluster.Fleets.placeActors;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;

import dev.rollcall.MembershipConfig;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests recovery after all nodes lose power at once and only some of them restart. */
@Tag("slow")
class PowerCycleTest {
  private static final Duration OFF = Duration.ofSeconds(5);

  private static Fleet powerCycle(int nodes, int missing, boolean probing, int votes) {
    Fleet fleet = Fleets.settled(nodes, probing, MembershipConfig.DEFAULT.withVotes(votes), 1);
    placeActors(fleet.node(1), nodes);
    List<FleetMember> members = fleet.members();
    members.forEach(FleetMember::crash);
    fleet.time().pass(OFF);
    members.subList(missing, nodes).forEach(FleetMember::start);
    return fleet;
  }

  @ParameterizedTest(name = "{0} nodes, {1} never back, probes {2}, votes {3}")
  @CsvSource({
      "3, 1, true, 1", "5, 1, true, 1", "7, 1, true, 1", "3, 1, false, 1", "5, 1, false, 1", "7, 1, false, 1",
      "3, 1, true, 2", "5, 1, true, 2", "7, 1, true, 2", "2, 1, true, 1", "5, 3, true, 2", "5, 4, true, 1"})
  void a_primary_is_elected_after_a_power_failure_even_if_some_nodes_never_restart(
      int nodes, int missing, boolean probing, int votes) {
    Fleet fleet = powerCycle(nodes, missing, probing, votes);
    await(fleet, "there is a primary", () -> fleet.primary().isPresent(), timeouts(fleet, 2, 4));
    awaitRecovery(fleet);
    assertNoViolations(fleet);
  }

  @ParameterizedTest(name = "{0} nodes, {1} never back, probes {2}, votes {3}")
  @CsvSource({
      "3, 2, true, 1", "7, 6, true, 1", "7, 6, false, 1", "7, 5, true, 2", "7, 5, false, 2", "15, 14, true, 1",
      "40, 36, true, 1", "40, 36, false, 1", "40, 38, true, 2"})
  void the_few_nodes_that_restart_after_a_power_failure_recover_within_the_recovery_time_bound(int nodes, int missing,
      boolean probing, int votes) {
    Fleet fleet = powerCycle(nodes, missing, probing, votes);
    await(fleet, "the cluster has recovered", fleet::hasRecovered,
        fleet.settings().recoveryBound(fleet.config(), missing));
    assertNoViolations(fleet);
  }
}
