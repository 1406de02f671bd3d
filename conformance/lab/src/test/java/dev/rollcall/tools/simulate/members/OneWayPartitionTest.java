package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests partitions in which connections can be made in only one direction. */
class OneWayPartitionTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);
  private static final Duration THREE_POLLS = SETTINGS.pollInterval().multipliedBy(3);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final List<String> events = new ArrayList<>();
  private final Fleet fleet = new Fleet(new MemoryStore(), CONFIG, SETTINGS, this::onEvent, 1);

  private void onEvent(FleetMember member, String event, String about) {
    events.add(fleet.time().now().toMillis() + " " + member.node() + ": " + event + " " + about);
  }

  /** Starts members, waits until the cluster is stable, and returns the primary. */
  private FleetMember started(int count) {
    for (int i = 0; i < count; i++) {
      fleet.add().start();
    }
    assertThat(fleet.passUntil(() -> fleet.members().stream().allMatch(
        m -> m.api().state() == NodeState.ACTIVE && m.process().view().size() == count), MINUTE)).isPresent();
    fleet.time().pass(MINUTE);
    events.clear();
    return fleet.primary().orElseThrow();
  }

  private List<FleetMember> others(FleetMember member) {
    return fleet.members().stream().filter(other -> other != member).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 9})
  @Tag("slow")
  void a_primary_is_replaced_within_three_polls_if_all_its_incoming_connections_fail(int count) {
    assertReplacedWithoutIncoming(count);
  }

  @Test
  @Tag("slow")
  void the_primary_of_a_large_cluster_is_replaced_if_its_incoming_connections_fail() {
    assertReplacedWithoutIncoming(40);
  }

  private void assertReplacedWithoutIncoming(int count) {
    FleetMember primary = started(count);
    others(primary).forEach(other -> fleet.network().partitionOneWay(other, primary));
    assertThat(fleet.passUntil(() -> fleet.primary().filter(p -> p != primary).isPresent(), THREE_POLLS)).isPresent();
    events.clear();
    fleet.time().pass(MINUTE.multipliedBy(10));
    assertThat(events).as("no node is evicted, and the primary does not change again").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 9})
  @Tag("slow")
  void a_primary_is_replaced_within_three_polls_if_all_its_outgoing_connections_fail(int count) {
    assertReplacedWithoutOutgoing(count);
  }

  @Test
  @Tag("slow")
  void the_primary_of_a_large_cluster_is_replaced_if_its_outgoing_connections_fail() {
    assertReplacedWithoutOutgoing(40);
  }

  private void assertReplacedWithoutOutgoing(int count) {
    FleetMember primary = started(count);
    others(primary).forEach(other -> fleet.network().partitionOneWay(primary, other));
    assertThat(fleet.passUntil(() -> fleet.primary().filter(p -> p != primary).isPresent(), THREE_POLLS)).isPresent();
    events.clear();
    fleet.time().pass(MINUTE.multipliedBy(10));
    assertThat(events).as("no node is evicted, and the primary does not change again").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 9})
  @Tag("slow")
  void a_primary_keeps_its_role_while_a_majority_can_connect_to_it(int count) {
    assertKeptWithMajority(count);
  }

  @Test
  @Tag("slow")
  void the_primary_of_a_large_cluster_keeps_its_role_while_a_majority_can_connect_to_it() {
    assertKeptWithMajority(40);
  }

  private void assertKeptWithMajority(int count) {
    FleetMember primary = started(count);
    others(primary).stream().limit((count - 1) / 2).forEach(other -> fleet.network().partitionOneWay(other, primary));
    fleet.time().pass(MINUTE.multipliedBy(10));
    assertThat(events).isEmpty();
    assertThat(fleet.primary()).contains(primary);
  }

  @Test
  @Tag("slow")
  void an_unreachable_ordinary_member_causes_no_eviction_and_no_failover() {
    FleetMember primary = started(9);
    FleetMember member = others(primary).get(3);
    others(member).forEach(other -> fleet.network().partitionOneWay(other, member));
    fleet.time().pass(MINUTE.multipliedBy(10));
    assertThat(events).isEmpty();
    assertThat(fleet.primary()).contains(primary);
  }

  @Test
  void a_former_primary_can_be_elected_again_after_the_partition_heals() {
    FleetMember primary = started(3);
    others(primary).forEach(other -> fleet.network().partitionOneWay(other, primary));
    assertThat(fleet.passUntil(() -> fleet.primary().filter(p -> p != primary).isPresent(), THREE_POLLS)).isPresent();
    others(primary).forEach(other -> fleet.network().heal(other, primary));
    fleet.time().pass(MINUTE);
    FleetMember second = fleet.primary().orElseThrow();
    others(second).forEach(other -> fleet.network().partitionOneWay(other, second));
    FleetMember third = others(primary).stream().filter(m -> m != second).findFirst().orElseThrow();
    third.pause();
    assertThat(fleet.passUntil(primary::isPrimary, MINUTE)).isPresent();
  }
}
