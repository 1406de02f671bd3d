package dev.rollcall.tools.simulate.schedule;

import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.awaitRecovery;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetInvariants;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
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
    Fleet fleet = Fleets.settled(2, false);
    FleetMember first = fleet.node(1);
    FleetMember second = fleet.node(2);
    first.api().actors().activate(SHARD);
    fleet.time().pass(LEASE);
    MemorySnapshot durable = fleet.store().snapshot();
    first.api().actors().move(SHARD, second.node());
    second.api().actors().activate(CART);
    fleet.time().pass(fleet.settings().heartbeatInterval().plusMillis(100));
    assertThat(second.actors()).containsExactlyInAnyOrder(SHARD, CART);

    if (hasOutage) {
      fleet.members().forEach(FleetMember::cut);
      fleet.time().pass(LEASE.multipliedBy(2));
      fleet.members().forEach(FleetMember::heal);
    }
    fleet.store().restore(durable);
    await(fleet, "both report the loss", () -> reportsLoss(first) && reportsLoss(second), LEASE.dividedBy(2));
    assertThat(second.actors()).isEmpty();
    assertThat(fleet.primary()).isEmpty();

    awaitRecovery(fleet);
    FleetInvariants afterwards = new FleetInvariants(fleet);
    first.api().actors().activate(CART);
    fleet.time().pass(LEASE);
    assertThat(fleet.members().stream().flatMap(member -> member.actors().stream()))
        .containsExactlyInAnyOrder(SHARD, CART);
    assertThat(afterwards.violations()).isEmpty();
    assertThat(fleet.members()).allMatch(member -> member.api().health().isReady() && reportsLoss(member));
    fleet.time().pass(timeouts(fleet, 10, 0));
    assertThat(fleet.members()).allMatch(member -> member.api().health().isHealthy());
  }

  @Test
  void members_whose_joins_were_lost_report_that_and_form_a_new_cluster() {
    Fleet fleet = Fleets.settled(3, false);
    fleet.store().restore(MemorySnapshot.EMPTY);
    await(fleet, "a report", () -> fleet.members().stream().anyMatch(LostCommitsTest::reportsLoss), LEASE);
    awaitRecovery(fleet);
  }

  @Test
  void a_member_that_may_not_rejoin_needs_a_restart() {
    MembershipConfig config = MembershipConfig.DEFAULT;
    Fleet fleet = Fleets.checked(config, MemberSettings.of(config).withRejoin(false), false, 1);
    fleet.add().start();
    awaitRecovery(fleet);
    MemorySnapshot durable = fleet.store().snapshot();
    fleet.time().pass(LEASE);
    fleet.store().restore(durable);
    fleet.time().pass(LEASE);
    assertThat(reportsLoss(fleet.node(1))).isTrue();
    assertThat(fleet.node(1).api().health().needsRestart()).isTrue();
  }

  @Test
  void an_outage_and_a_failure_are_not_reported_as_a_loss() {
    Fleet fleet = Fleets.settled(3, false);
    fleet.node(1).cut();
    fleet.time().pass(timeouts(fleet, 3, 0));
    fleet.node(1).heal();
    awaitRecovery(fleet);
    assertThat(fleet.members()).noneMatch(LostCommitsTest::reportsLoss);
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

  @Test
  void a_member_need_not_notice_that_its_leave_was_lost() {
    Duration at = Duration.ofSeconds(20);
    List<Entry> entries = List.of(new Entry(at, ScheduledAction.LOSE_COMMITS, List.of(), LEASE),
        new Entry(at.plusSeconds(1), ScheduledAction.NODE_LEAVE, List.of(NodeId.of("n1")), null));
    Schedule schedule = new Schedule(1, 3, MembershipConfig.DEFAULT, false, at.plus(LEASE.multipliedBy(2)), entries);
    assertThat(new Simulation(schedule, MemberActions.STANDARD, false).run().violations()).isEmpty();
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("losses", 8));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @Tag("slow")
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
