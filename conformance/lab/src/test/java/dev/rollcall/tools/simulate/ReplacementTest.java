package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests replacing killed nodes with nodes that have new ids, as a Kubernetes Deployment does. */
@Tag("slow")
class ReplacementTest {
  private static final int REPLACED = 20;
  private static final Duration BETWEEN = Duration.ofMinutes(2);

  private static void replace(VirtualCluster cluster, FleetMember member) {
    member.crash();
    cluster.fleet.add().start();
  }

  @ParameterizedTest(name = "{0} nodes, probes {1}")
  @CsvSource({"3, true", "5, true", "3, false", "5, false"})
  void the_cluster_recovers_each_time_a_node_is_replaced_under_a_new_id(int nodes, boolean probing) {
    VirtualCluster cluster = VirtualCluster.of(nodes, probing);
    for (int i = 1; i <= REPLACED; i++) {
      replace(cluster, cluster.node(i));
      cluster.pass(BETWEEN);
      assertThat(cluster.hasRecovered()).as("after %d: %s", i, cluster.fleet).isTrue();
    }
    cluster.assertNoViolations();
  }

  @ParameterizedTest(name = "{0} nodes, probes {1}")
  @CsvSource({"3, true", "5, true", "7, true", "3, false", "5, false", "7, false"})
  void a_primary_is_elected_after_all_nodes_are_replaced_at_once(int nodes, boolean probing) {
    VirtualCluster cluster = VirtualCluster.of(nodes, probing);
    cluster.placeActors(cluster.node(1), nodes);
    List<FleetMember> old = cluster.members();
    old.forEach(FleetMember::crash);
    old.forEach(member -> cluster.fleet.add().start());
    cluster.await("there is a primary", () -> cluster.fleet.primary().isPresent(), cluster.timeouts(2, 4));
    cluster.awaitRecovery();
    cluster.assertNoViolations();
  }

  @Test
  void the_records_of_failed_nodes_are_removed_after_the_retention_period() {
    MemberSettings settings = MemberSettings.of(MembershipConfig.DEFAULT);
    assertThat(settings.forgetAfter()).isEqualTo(Duration.ofDays(1));
    Duration hour = Duration.ofHours(1);
    VirtualCluster cluster = VirtualCluster.of(MembershipConfig.DEFAULT, settings.withForgetAfter(hour), true, 1);
    for (int i = 0; i < 5; i++) {
      cluster.fleet.add().start();
    }
    cluster.awaitRecovery();
    FleetMember first = cluster.primary();
    FleetMember second = cluster.other();
    first.crash();
    second.crash();
    cluster.await("both are failed", () -> cluster.state(first.node()) == NodeState.FAILED
        && cluster.state(second.node()) == NodeState.FAILED, cluster.timeouts(2, 0));
    cluster.pass(hour.minus(cluster.timeouts(2, 0)));
    assertThat(cluster.state(first.node())).isEqualTo(NodeState.FAILED);
    cluster.await("their records are gone", () -> cluster.state(first.node()) == NodeState.LEFT
        && cluster.state(second.node()) == NodeState.LEFT, hour);
    cluster.assertNoViolations();
  }

  @ParameterizedTest(name = "they are killed: {0}")
  @ValueSource(booleans = {true, false})
  void departed_nodes_eventually_leave_no_keys_in_the_store(boolean killed) {
    MemberSettings settings = MemberSettings.of(MembershipConfig.DEFAULT).withForgetAfter(Duration.ofHours(1));
    VirtualCluster cluster = VirtualCluster.of(MembershipConfig.DEFAULT, settings, true, 1);
    for (int i = 0; i < 3; i++) {
      cluster.fleet.add().start();
    }
    cluster.awaitRecovery();
    cluster.placeActors(cluster.node(1), 3);
    cluster.pass(BETWEEN);
    List<String> before = keys(cluster);
    for (int i = 0; i < REPLACED; i++) {
      FleetMember guest = cluster.fleet.add();
      guest.start();
      cluster.pass(BETWEEN);
      if (killed) {
        guest.crash();
      } else {
        guest.leave();
      }
      cluster.pass(BETWEEN);
    }
    assertThat(keys(cluster)).as("their receipts stay for a while").hasSizeGreaterThan(before.size() + REPLACED / 2);
    cluster.pass(Duration.ofHours(3));
    assertThat(keys(cluster)).isEqualTo(before);
    cluster.assertNoViolations();
  }

  @Test
  void deactivated_actors_eventually_leave_no_keys_in_the_store() {
    MemberSettings settings = MemberSettings.of(MembershipConfig.DEFAULT).withForgetAfter(Duration.ofHours(1));
    VirtualCluster cluster = VirtualCluster.of(MembershipConfig.DEFAULT, settings, true, 1);
    cluster.fleet.add().start();
    cluster.fleet.add().start();
    cluster.awaitRecovery();
    FleetMember host = cluster.other();
    cluster.placeActors(host, 1);
    ActorId stays = host.api().actors().running().keySet().iterator().next();
    // A host writes its availability record after its first actor starts. Wait for that write.
    cluster.pass(BETWEEN);
    List<String> before = keys(cluster);
    cluster.placeActors(host, 1_000);
    host.api().actors().running().keySet().stream().filter(actor -> !actor.equals(stays))
        .forEach(host.api().actors()::deactivate);
    cluster.pass(BETWEEN);
    assertThat(keys(cluster)).hasSizeGreaterThan(before.size() + 1_000);
    cluster.pass(Duration.ofMinutes(75));
    List<String> after = keys(cluster);
    assertThat(after).filteredOn(key -> key.endsWith("/epoch_floor")).hasSize(1);
    assertThat(after).filteredOn(key -> !key.endsWith("/epoch_floor")).isEqualTo(before);
    cluster.assertNoViolations();
  }

  /** Returns the cluster's keys, except for the change log, which retains its latest thousand entries. */
  private static List<String> keys(VirtualCluster cluster) {
    try (Transaction transaction = cluster.fleet.store().begin()) {
      return transaction.snapshot().getRange(cluster.fleet.keys().all()).stream()
          .map(entry -> Keys.describe(entry.key())).filter(key -> !key.contains("/changes/")).toList();
    }
  }
}
