package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.awaitRecovery;
import static dev.rollcall.tools.simulate.cluster.Fleets.nonPrimary;
import static dev.rollcall.tools.simulate.cluster.Fleets.placeActors;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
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

  private static void replace(Fleet fleet, FleetMember member) {
    member.crash();
    fleet.add().start();
  }

  @ParameterizedTest(name = "{0} nodes, probes {1}")
  @CsvSource({"3, true", "5, true", "3, false", "5, false"})
  void the_cluster_recovers_each_time_a_node_is_replaced_under_a_new_id(int nodes, boolean probing) {
    Fleet fleet = Fleets.settled(nodes, probing);
    for (int i = 1; i <= REPLACED; i++) {
      replace(fleet, fleet.node(i));
      fleet.time().pass(BETWEEN);
      assertThat(fleet.hasRecovered()).as("after %d: %s", i, fleet).isTrue();
    }
    assertNoViolations(fleet);
  }

  @ParameterizedTest(name = "{0} nodes, probes {1}")
  @CsvSource({"3, true", "5, true", "7, true", "3, false", "5, false", "7, false"})
  void a_primary_is_elected_after_all_nodes_are_replaced_at_once(int nodes, boolean probing) {
    Fleet fleet = Fleets.settled(nodes, probing);
    placeActors(fleet.node(1), nodes);
    List<FleetMember> old = List.copyOf(fleet.members());
    old.forEach(FleetMember::crash);
    old.forEach(member -> fleet.add().start());
    await(fleet, "there is a primary", () -> fleet.primary().isPresent(), timeouts(fleet, 2, 4));
    awaitRecovery(fleet);
    assertNoViolations(fleet);
  }

  @ParameterizedTest(name = "they are killed: {0}")
  @ValueSource(booleans = {true, false})
  void departed_nodes_eventually_leave_no_keys_in_the_store(boolean killed) {
    MemberSettings settings = MemberSettings.of(MembershipConfig.DEFAULT).withForgetAfter(Duration.ofHours(1));
    Fleet fleet = Fleets.checked(MembershipConfig.DEFAULT, settings, true, 1);
    Fleets.start(fleet, 3);
    placeActors(fleet.node(1), 3);
    fleet.time().pass(BETWEEN);
    List<String> before = keys(fleet);
    for (int i = 0; i < REPLACED; i++) {
      FleetMember guest = fleet.add();
      guest.start();
      fleet.time().pass(BETWEEN);
      if (killed) {
        guest.crash();
      } else {
        guest.leave();
      }
      fleet.time().pass(BETWEEN);
    }
    assertThat(keys(fleet)).as("their receipts stay for a while").hasSizeGreaterThan(before.size() + REPLACED / 2);
    fleet.time().pass(Duration.ofHours(3));
    assertThat(keys(fleet)).isEqualTo(before);
    assertNoViolations(fleet);
  }

  @Test
  void deactivated_actors_eventually_leave_no_keys_in_the_store() {
    MemberSettings settings = MemberSettings.of(MembershipConfig.DEFAULT).withForgetAfter(Duration.ofHours(1));
    Fleet fleet = Fleets.checked(MembershipConfig.DEFAULT, settings, true, 1);
    fleet.add().start();
    fleet.add().start();
    awaitRecovery(fleet);
    FleetMember host = nonPrimary(fleet);
    placeActors(host, 1);
    ActorId stays = host.api().actors().running().keySet().iterator().next();
    // A host writes its availability record after its first actor starts. Wait for that write.
    fleet.time().pass(BETWEEN);
    List<String> before = keys(fleet);
    placeActors(host, 1_000);
    host.api().actors().running().keySet().stream().filter(actor -> !actor.equals(stays))
        .forEach(host.api().actors()::deactivate);
    fleet.time().pass(BETWEEN);
    assertThat(keys(fleet)).hasSizeGreaterThan(before.size() + 1_000);
    fleet.time().pass(Duration.ofMinutes(75));
    List<String> after = keys(fleet);
    assertThat(after).filteredOn(key -> key.endsWith("/epoch_floor")).hasSize(1);
    assertThat(after).filteredOn(key -> !key.endsWith("/epoch_floor")).isEqualTo(before);
    assertNoViolations(fleet);
  }

  /** Returns the cluster's keys, except for the change log, which retains its latest thousand entries. */
  private static List<String> keys(Fleet fleet) {
    try (Transaction transaction = fleet.store().begin()) {
      return transaction.snapshot().getRange(fleet.keys().all()).stream()
          .map(entry -> Keys.describe(entry.key())).filter(key -> !key.contains("/changes/")).toList();
    }
  }
}
