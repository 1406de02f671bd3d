package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.placeActors;
import static dev.rollcall.tools.simulate.cluster.Fleets.polls;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests recovery from a store outage when one node reconnects long before the others. The other nodes keep answering
 * its probes.
 */
class StaggeredReconnectTest {
  private static final int NODES = 5;
  private static final int ACTORS = 10;
  private static final Duration OUTAGE = Duration.ofSeconds(30);

  private static Fleet loseTheStore(boolean probing, int votes) {
    Fleet fleet = Fleets.settled(NODES, probing, MembershipConfig.DEFAULT.withVotes(votes), 1);
    fleet.members().forEach(member -> placeActors(member, ACTORS));
    fleet.members().forEach(FleetMember::cut);
    fleet.time().pass(OUTAGE);
    return fleet;
  }

  private static void othersComeBack(Fleet fleet) {
    fleet.members().forEach(FleetMember::heal);
    await(fleet, "all are members", fleet::hasRecovered, timeouts(fleet, 2, 4));
    assertNoViolations(fleet);
  }

  @ParameterizedTest(name = "{0} s ahead, node {1}, probes {2}")
  @CsvSource({
      "40, 5, true", "120, 5, true", "40, 5, false", "120, 5, false", "40, 1, true", "120, 1, true", "40, 1, false"})
  @Tag("slow")
  void the_first_node_to_reconnect_after_a_store_outage_becomes_primary_and_runs_all_actors(int ahead, int first,
      boolean probing) {
    Fleet fleet = loseTheStore(probing, 1);
    FleetMember member = fleet.node(first);
    member.heal();
    await(fleet, "the node is primary and runs all actors",
        () -> member.isPrimary() && member.api().actors().count() == NODES * ACTORS, timeouts(fleet, 1, 4));
    fleet.time().pass(Duration.ofSeconds(ahead).minus(timeouts(fleet, 1, 4)));
    assertThat(member.isPrimary()).isTrue();
    othersComeBack(fleet);
  }

  @ParameterizedTest(name = "{0} s ahead, votes {1}, probes {2}")
  @CsvSource({"12, 1, true", "20, 1, true", "12, 1, false", "20, 1, false", "12, 2, true", "20, 2, false"})
  void all_nodes_are_members_again_after_reconnecting_at_different_times(int ahead, int votes, boolean probing) {
    Fleet fleet = loseTheStore(probing, votes);
    fleet.node(NODES).heal();
    fleet.time().pass(Duration.ofSeconds(ahead));
    othersComeBack(fleet);
  }

  @ParameterizedTest(name = "{0} s ahead, probes {1}")
  @CsvSource({"40, true", "120, true", "40, false", "120, false"})
  @Tag("slow")
  void the_first_node_to_reconnect_cannot_become_primary_alone_if_two_failure_votes_are_required(int ahead,
      boolean probing) {
    Fleet fleet = loseTheStore(probing, 2);
    FleetMember first = fleet.node(NODES);
    assertThat(first.isPrimary()).isFalse();
    first.heal();
    long end = fleet.time().now().plusSeconds(ahead).toNanos();
    while (fleet.time().nowNanos() < end) {
      fleet.time().pass(polls(fleet, 1));
      assertThat(first.isPrimary()).isFalse();
      fleet.members().forEach(member -> assertThat(fleet.registry().state(member.node()).isMember()).isTrue());
    }
    othersComeBack(fleet);
  }
}
