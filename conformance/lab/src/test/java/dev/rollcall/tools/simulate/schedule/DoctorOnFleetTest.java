package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.store.Bytes;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.operate.CommandFixture;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code rollcall doctor} on the store of a simulated cluster. */
class DoctorOnFleetTest {
  private final CommandFixture world = new CommandFixture();

  @Test
  @Tag("slow")
  void the_doctor_finds_no_defect_after_an_hour_of_random_faults() {
    Simulation simulation = new Simulation(
        new ScheduleGenerator(7, Duration.ofHours(1), ScheduleGenerator.RATES).generate(1), MemberActions.STANDARD,
        false);
    assertThat(simulation.run().violations()).isEmpty();
    world.store.restore(simulation.contents());
    CommandRun run = world.run("doctor", "--cluster", Fleet.CLUSTER);
    assertThat(run.exit()).as(run.out() + run.err()).isZero();
    Placements placements = new Placements(world.store.snapshot(), new Keys(Fleet.CLUSTER));
    assertThat(placements.all().values()).as("actors that moved").anyMatch(placement -> placement.epoch() > 3);
  }

  static List<Bytes> strayKeys() {
    Keys keys = new Keys(Fleet.CLUSTER);
    NodeId gone = NodeId.of("n2");
    return List.of(keys.suspicions(gone).begin(), keys.heartbeats().begin(),
        keys.actors().host(new ActorHost(gone, 0)),
        keys.actors().placed(new ActorHost(gone, 2), ActorId.of("another")));
  }

  @ParameterizedTest
  @MethodSource("strayKeys")
  void the_cluster_recovers_after_the_doctor_removes_a_stray_key(Bytes key) {
    MembershipConfig config = MembershipConfig.DEFAULT;
    Fleet fleet = new Fleet(world.store, config, MemberSettings.of(config), Fleet.Listener.SILENT, 1);
    List.of(1, 2, 3).forEach(i -> fleet.add().start());
    fleet.time().pass(Duration.ofMinutes(1));
    FleetMember n2 = fleet.members().get(1);
    n2.api().actors().activate(ActorId.of("cart"));
    world.set(key, Bytes.EMPTY);
    n2.crash();
    FleetMember n4 = fleet.add();
    CompletableFuture<MembershipView> joined = n4.start();
    fleet.time().pass(Duration.ofMinutes(1));
    world.run("doctor", "--cluster", Fleet.CLUSTER, "--remove", "--yes");
    if (joined.isCompletedExceptionally()) {
      // The join failed on the stray key, so it must be retried after the repair.
      assertThatThrownBy(joined::join).hasMessageContaining(Keys.describe(key));
      n4.rejoin();
    }
    assertThat(world.store.snapshot().get(key)).isNull();
    assertThat(fleet.passUntil(() -> n4.process().view().size() == 3 && fleet.arePlacedActorsRunning(),
        Duration.ofMinutes(2))).as("%s", fleet).isPresent();
    CommandRun after = world.run("doctor", "--cluster", Fleet.CLUSTER);
    assertThat(after.exit()).as(after.out()).isZero();
  }
}
