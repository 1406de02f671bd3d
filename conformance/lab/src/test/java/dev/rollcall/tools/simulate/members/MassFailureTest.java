package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.placeActors;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests a zone outage, in which many adjacent nodes on the monitoring ring crash at once. They outnumber the nodes that
 * one member monitors.
 */
@Tag("slow")
class MassFailureTest {
  @ParameterizedTest(name = "{1} of {0} die, probes {2}, votes {3}")
  @CsvSource({
      "9, 5, true, 1", "9, 7, true, 2", "20, 12, true, 1", "20, 12, false, 2", "40, 13, true, 2", "40, 36, true, 1",
      "40, 36, false, 2", "40, 38, true, 2"})
  void the_cluster_recovers_in_time_when_many_adjacent_nodes_on_the_monitoring_ring_crash(
      int nodes, int dying, boolean probing, int votes) {
    MembershipConfig config = MembershipConfig.DEFAULT.withVotes(votes);
    assertThat(dying).isGreaterThan(config.successors());
    Fleet fleet = Fleets.settled(nodes, probing, config, 1);
    fleet.members().forEach(member -> placeActors(member, 2));
    List<FleetMember> ring = fleet.members().stream()
        .sorted(Comparator.comparing(FleetMember::node, Comparator.<NodeId>naturalOrder())).toList();
    ring.subList(0, dying).forEach(FleetMember::crash);
    await(fleet, "the cluster has recovered", fleet::hasRecovered, fleet.settings().recoveryBound(config, dying));
    assertNoViolations(fleet);
  }

  @ParameterizedTest(name = "{0} nodes, votes {1}")
  @CsvSource({"150, 1", "150, 2"})
  void a_large_cluster_with_only_two_survivors_recovers_within_the_recovery_time_bound(int nodes, int votes) {
    MembershipConfig config = MembershipConfig.DEFAULT.withVotes(votes);
    Fleet fleet = Fleets.settled(nodes, true, config, 1);
    List<FleetMember> members = fleet.members();
    for (int i = 0; i < members.size(); i++) {
      if (i != 0 && i != nodes / 2 - 1) {
        members.get(i).crash();
      }
    }
    await(fleet, "the cluster has recovered", fleet::hasRecovered,
        fleet.settings().recoveryBound(config, nodes - 2));
    assertNoViolations(fleet);
  }
}
