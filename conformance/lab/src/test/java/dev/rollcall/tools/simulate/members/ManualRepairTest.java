package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.operate.CommandFixture;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster recovers after each repair that {@code doctor} advises. */
class ManualRepairTest {
  private static final long UNUSED = 1L << 40;
  private static final Bytes JUNK = Bytes.of((byte) 9);
  private static final ActorId CART = ActorId.of("cart");
  private static final ActorHost AT_N2 = new ActorHost(NodeId.of("n2"), 3);

  private final CommandFixture world = new CommandFixture();
  private final Keys keys = new Keys(Fleet.CLUSTER);
  private final Fleet fleet = new Fleet(world.store, MembershipConfig.DEFAULT,
      MemberSettings.of(MembershipConfig.DEFAULT), Fleet.Listener.SILENT, 1);

  @BeforeEach
  void threeMembersJoinAndTheSecondRunsAnActor() {
    for (int i = 0; i < 3; i++) {
      fleet.add().start();
      pass();
    }
    n(2).api().actors().activate(CART);
    assertThat(world.store.snapshot().get(keys.actors().placed(AT_N2, CART))).isNotNull();
    awaitRecovery();
  }

  private FleetMember n(int number) {
    return fleet.members().get(number - 1);
  }

  private void pass() {
    fleet.time().pass(Duration.ofMinutes(1));
  }

  /** Damages the key, lets the cluster run, and asserts that the doctor reports the key. */
  private void damage(Bytes key, Bytes value) {
    put(key, value);
    pass();
    CommandRun run = world.run("doctor", "--cluster", Fleet.CLUSTER);
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out()).contains("  " + Keys.describe(key) + "\n");
  }

  private void put(Bytes key, Bytes value) {
    try (Transaction transaction = world.store.begin()) {
      if (value == null) {
        transaction.clear(key);
      } else {
        transaction.set(key, value);
      }
      transaction.tryCommit();
    }
  }

  private static Bytes number(long number) {
    return Bytes.of((byte) 1).concat(Bytes.bigEndian(number));
  }

  /** Stops all processes, repairs the key, restarts the processes and waits for recovery. */
  private void repairOffline(Bytes key, Bytes value) {
    List<FleetMember> stopped = fleet.members().stream().filter(FleetMember::isRunning).toList();
    stopped.forEach(FleetMember::crash);
    put(key, value);
    stopped.forEach(FleetMember::start);
    awaitRecovery();
  }

  private int doctorRemoves() {
    return world.run("doctor", "--cluster", Fleet.CLUSTER, "--remove", "--yes").exit();
  }

  private void awaitRecovery() {
    assertThat(fleet.passUntil(this::hasRecovered, Duration.ofMinutes(5))).as("%s", fleet).isPresent();
    CommandRun run = world.run("doctor", "--cluster", Fleet.CLUSTER);
    assertThat(run.exit()).as(run.out()).isZero();
  }

  private boolean hasRecovered() {
    List<FleetMember> running = fleet.members().stream().filter(FleetMember::isRunning).toList();
    return fleet.primary().isPresent() && fleet.arePlacedActorsRunning() && running.stream().allMatch(
        member -> member.api().state() == NodeState.ACTIVE && member.process().view().size() == running.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void a_damaged_node_record_can_be_repaired(int node) {
    damage(keys.node(n(node).node()), JUNK);
    repairOffline(keys.node(n(node).node()), null);
  }

  @Test
  @Tag("slow")
  void the_damaged_heartbeat_of_a_live_node_can_be_repaired() {
    damage(keys.heartbeat(AT_N2.node()), JUNK);
    put(keys.heartbeat(AT_N2.node()), heartbeat());
    awaitRecovery();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void the_damaged_or_missing_heartbeat_of_a_dead_node_can_be_repaired(boolean isMissing) {
    n(2).crash();
    damage(keys.heartbeat(AT_N2.node()), isMissing ? null : JUNK);
    put(keys.heartbeat(AT_N2.node()), heartbeat());
    awaitRecovery();
  }

  private Bytes heartbeat() {
    return new Heartbeat(
        new Registry(world.store.snapshot(), keys).record(AT_N2.node()).incarnation(), UNUSED).encode();
  }

  @Test
  @Tag("slow")
  void a_damaged_primary_record_can_be_repaired() {
    damage(keys.primary(), new PrimaryRecord(-1, Optional.empty()).encode());
    repairOffline(keys.primary(), new PrimaryRecord(UNUSED, Optional.empty()).encode());
    assertThat(new Registry(world.store.snapshot(), keys).primary().term()).isGreaterThan(UNUSED);
  }

  @Test
  @Tag("slow")
  void a_primary_record_that_names_an_inactive_node_can_be_repaired() {
    damage(keys.primary(),
        new PrimaryRecord(UNUSED, Optional.of(new PrimaryRecord.Holder(NodeId.of("n4"), 1, 0))).encode());
    repairOffline(keys.primary(), new PrimaryRecord(UNUSED + 1, Optional.empty()).encode());
  }

  @Test
  @Tag("slow")
  void a_damaged_view_number_can_be_repaired() {
    damage(keys.viewNumber(), number(-1));
    repairOffline(keys.viewNumber(), number(UNUSED));
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 1})
  @Tag("slow")
  void a_damaged_incarnation_counter_can_be_repaired(long damaged) {
    put(keys.incarnation(), number(damaged));
    assertThat(world.run("doctor", "--cluster", Fleet.CLUSTER).exit()).isEqualTo(1);
    repairOffline(keys.incarnation(), number(UNUSED));
  }

  @Test
  @Tag("slow")
  void a_damaged_format_version_can_be_repaired() {
    damage(keys.format(), number(0));
    FleetMember n4 = fleet.add();
    n4.start();
    pass();
    put(keys.format(), number(1));
    n4.crash();
    n4.start();
    awaitRecovery();
  }

  @Test
  @Tag("slow")
  void a_missing_format_version_is_restored_by_the_next_join() {
    damage(keys.format(), null);
    fleet.add().start();
    awaitRecovery();
  }

  @Test
  @Tag("slow")
  void a_damaged_placement_can_be_repaired() {
    damage(keys.actors().placement(CART), JUNK);
    n(2).crash();
    put(keys.actors().placement(CART), new PlacementRecord(UNUSED, Optional.empty()).encode());
    pass();
    assertThat(doctorRemoves()).as("the process's counter is not right any more").isEqualTo(1);
    assertThat(doctorRemoves()).isZero();
    n(1).api().actors().activate(CART);
    awaitRecovery();
    assertThat(n(1).api().actors().runs(CART)).isTrue();
  }

  @Test
  @Tag("slow")
  void a_missing_entry_in_the_actor_index_can_be_repaired() {
    damage(keys.actors().placed(AT_N2, CART), null);
    put(keys.actors().placed(AT_N2, CART), Bytes.EMPTY);
    n(2).crash();
    awaitRecovery();
  }

  @Test
  @Tag("slow")
  void a_wrong_actor_count_can_be_repaired_by_restarting_its_host() {
    damage(keys.actors().host(AT_N2), Bytes.littleEndian(5));
    n(2).crash();
    n(2).start();
    pass();
    assertThat(doctorRemoves()).isZero();
    awaitRecovery();
  }

  @Test
  @Tag("slow")
  void a_missing_actor_count_can_be_repaired_after_its_host_has_died() {
    n(2).crash();
    damage(keys.actors().host(AT_N2), null);
    put(keys.actors().host(AT_N2), Bytes.littleEndian(1));
    awaitRecovery();
  }
}
