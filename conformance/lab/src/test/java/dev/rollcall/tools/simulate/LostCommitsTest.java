package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.simulate.Schedule.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests members on a store that loses its last commits, as in {@code LostCommits.tla}. */
class LostCommitsTest {
  private static final Duration LEASE = MembershipConfig.DEFAULT.leaseDuration();
  private static final ActorId SHARD = ActorId.of("shard");
  private static final ActorId CART = ActorId.of("cart");

  private static boolean reportsLoss(FleetMember member) {
    return member.api().health().complainsOf(Code.STORE_LOST_COMMITS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void members_stop_their_work_report_the_loss_and_join_again(boolean hasOutage) {
    VirtualCluster cluster = VirtualCluster.of(2, false);
    FleetMember first = cluster.node(1);
    FleetMember second = cluster.node(2);
    first.api().actors().activate(SHARD);
    cluster.pass(LEASE);
    MemorySnapshot durable = cluster.fleet.store().snapshot();
    first.api().actors().move(SHARD, second.node());
    second.api().actors().activate(CART);
    cluster.pass(cluster.settings.heartbeatInterval().plusMillis(100));
    assertThat(second.actors()).containsExactlyInAnyOrder(SHARD, CART);

    if (hasOutage) {
      cluster.members().forEach(FleetMember::cut);
      cluster.pass(LEASE.multipliedBy(2));
      cluster.members().forEach(FleetMember::heal);
    }
    cluster.fleet.store().restore(durable);
    cluster.await("both report the loss", () -> reportsLoss(first) && reportsLoss(second), LEASE.dividedBy(2));
    assertThat(second.actors()).isEmpty();
    assertThat(cluster.fleet.primary()).isEmpty();

    cluster.awaitRecovery();
    FleetInvariants afterwards = new FleetInvariants(cluster.fleet);
    first.api().actors().activate(CART);
    cluster.pass(LEASE);
    assertThat(cluster.members().stream().flatMap(member -> member.actors().stream()))
        .containsExactlyInAnyOrder(SHARD, CART);
    assertThat(afterwards.violations()).isEmpty();
    assertThat(cluster.members()).allMatch(member -> member.api().health().isReady() && reportsLoss(member));
    cluster.pass(cluster.timeouts(10, 0));
    assertThat(cluster.members()).allMatch(member -> member.api().health().isHealthy());
  }

  @Test
  void members_whose_joins_were_lost_report_that_and_form_a_new_cluster() {
    VirtualCluster cluster = VirtualCluster.of(3, false);
    cluster.fleet.store().restore(MemorySnapshot.EMPTY);
    cluster.await("a report", () -> cluster.members().stream().anyMatch(LostCommitsTest::reportsLoss), LEASE);
    cluster.awaitRecovery();
  }

  @Test
  void a_member_that_may_not_rejoin_needs_a_restart() {
    MembershipConfig config = MembershipConfig.DEFAULT;
    VirtualCluster cluster = VirtualCluster.of(config, MemberSettings.of(config).withRejoin(false), false, 1);
    cluster.fleet.add().start();
    cluster.awaitRecovery();
    MemorySnapshot durable = cluster.fleet.store().snapshot();
    cluster.pass(LEASE);
    cluster.fleet.store().restore(durable);
    cluster.pass(LEASE);
    assertThat(reportsLoss(cluster.node(1))).isTrue();
    assertThat(cluster.node(1).api().health().needsRestart()).isTrue();
  }

  @Test
  void an_outage_and_a_failure_are_not_reported_as_a_loss() {
    VirtualCluster cluster = VirtualCluster.of(3, false);
    cluster.node(1).cut();
    cluster.pass(cluster.timeouts(3, 0));
    cluster.node(1).heal();
    cluster.awaitRecovery();
    assertThat(cluster.members()).noneMatch(LostCommitsTest::reportsLoss);
  }

  /** This is the limit that the manual states, and shows that the simulator can fail a run after a loss. */
  @Test
  void a_loss_without_a_heartbeat_goes_unnoticed() {
    Duration at = Duration.ofSeconds(20);
    List<Entry> entries = List.of(new Entry(at, ScheduledAction.LOSE_COMMITS, List.of(), Duration.ofMillis(2)),
        new Entry(at.plusMillis(1), ScheduledAction.ACTIVATE_ACTOR, List.of(NodeId.of("n1")), CART));
    Schedule schedule = new Schedule(1, 3, MembershipConfig.DEFAULT, false, at.plus(LEASE), entries);
    assertThat(new Simulation(schedule, MemberActions.STANDARD, false).run().broken()).contains("RunsWherePlaced");
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("losses", 8));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void the_cluster_converges_after_a_loss_among_other_faults(long seed) {
    assertConvergence(seed);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void the_cluster_converges_for_many_seeds(long seed) {
    assertConvergence(seed);
  }

  private static void assertConvergence(long seed) {
    Schedule random =
        new ScheduleGenerator(4, Duration.ofMinutes(1), ScheduleGenerator.WITH_APPLICATIONS).generate(seed);
    List<Entry> entries = new ArrayList<>(random.entries());
    entries.add(new Entry(Duration.ofSeconds(5 + seed % 20), ScheduledAction.LOSE_COMMITS, List.of(),
        LEASE.multipliedBy(2)));
    entries.sort(Comparator.comparing(Entry::at));
    for (Schedule schedule : List.of(random.with(entries), WorkerSchedules.loss(seed))) {
      assertThat(new Simulation(schedule, MemberActions.STANDARD, false).run().violations()).isEmpty();
    }
  }
}
