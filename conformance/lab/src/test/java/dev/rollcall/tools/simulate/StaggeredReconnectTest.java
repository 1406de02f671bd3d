package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import java.time.Duration;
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

  private static VirtualCluster loseTheStore(boolean probing, int votes) {
    VirtualCluster cluster = VirtualCluster.of(NODES, probing, MembershipConfig.DEFAULT.withVotes(votes), 1);
    cluster.members().forEach(member -> cluster.placeActors(member, ACTORS));
    cluster.members().forEach(FleetMember::cut);
    cluster.pass(OUTAGE);
    return cluster;
  }

  private static void othersComeBack(VirtualCluster cluster) {
    cluster.members().forEach(FleetMember::heal);
    cluster.await("all are members", cluster::hasRecovered, cluster.timeouts(2, 4));
    cluster.assertNoViolations();
  }

  @ParameterizedTest(name = "{0} s ahead, node {1}, probes {2}")
  @CsvSource({
      "40, 5, true", "120, 5, true", "40, 5, false", "120, 5, false", "40, 1, true", "120, 1, true", "40, 1, false"})
  void the_first_node_to_reconnect_after_a_store_outage_becomes_primary_and_runs_all_actors(int ahead, int first,
      boolean probing) {
    VirtualCluster cluster = loseTheStore(probing, 1);
    FleetMember member = cluster.node(first);
    member.heal();
    cluster.await("the node is primary and runs all actors",
        () -> member.isPrimary() && member.api().actors().count() == NODES * ACTORS, cluster.timeouts(1, 4));
    cluster.pass(Duration.ofSeconds(ahead).minus(cluster.timeouts(1, 4)));
    assertThat(member.isPrimary()).isTrue();
    othersComeBack(cluster);
  }

  @ParameterizedTest(name = "{0} s ahead, votes {1}, probes {2}")
  @CsvSource({"12, 1, true", "20, 1, true", "12, 1, false", "20, 1, false", "12, 2, true", "20, 2, false"})
  void all_nodes_are_members_again_after_reconnecting_at_different_times(int ahead, int votes, boolean probing) {
    VirtualCluster cluster = loseTheStore(probing, votes);
    cluster.node(NODES).heal();
    cluster.pass(Duration.ofSeconds(ahead));
    othersComeBack(cluster);
  }

  @ParameterizedTest(name = "{0} s ahead, probes {1}")
  @CsvSource({"40, true", "120, true", "40, false", "120, false"})
  void the_first_node_to_reconnect_cannot_become_primary_alone_if_two_failure_votes_are_required(int ahead,
      boolean probing) {
    VirtualCluster cluster = loseTheStore(probing, 2);
    FleetMember first = cluster.node(NODES);
    assertThat(first.isPrimary()).isFalse();
    first.heal();
    long end = cluster.fleet.time().now().plusSeconds(ahead).toNanos();
    while (cluster.fleet.time().nowNanos() < end) {
      cluster.pass(cluster.polls(1));
      assertThat(first.isPrimary()).isFalse();
      cluster.members().forEach(member -> assertThat(cluster.state(member.node()).isMember()).isTrue());
    }
    othersComeBack(cluster);
  }
}
