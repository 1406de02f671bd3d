package dev.rollcall.tools.simulate.upgrade;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.awaitRecovery;
import static dev.rollcall.tools.simulate.cluster.Fleets.countSteps;
import static dev.rollcall.tools.simulate.cluster.Fleets.placeActors;
import static dev.rollcall.tools.simulate.cluster.Fleets.polls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rollcall.ActorId;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeState;
import dev.rollcall.doctor.Defect;
import dev.rollcall.doctor.Examination;
import dev.rollcall.protocol.schema.Departures;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.runtime.observer.ObserverDriver;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.NodeStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.schedule.SimulationResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rolling upgrades from the previous release and rollbacks to it, both graceful and under random faults. */
@Tag("slow")
class UpgradeTest {
  private static final int SEEDS = 20;
  private static final Duration ROUND_TRIP = Duration.ofMillis(2);

  private final PreviousBuild previous = new PreviousBuild();

  /** An interface for calling the {@code Doctor} of the previous release. */
  private interface PreviousDoctor {
    Optional<Examination> examine();
  }

  /** An interface for calling the {@code StatusReader} of the previous release. */
  private interface PreviousStatusReader {
    Optional<ClusterStatus> read();
  }

  /** Asserts that the previous release's tools can read the store, and that its doctor finds no defect. */
  private void assertThatPreviousToolsRead(MemoryStore store) {
    List<Defect> defects =
        previous.open(PreviousDoctor.class, "doctor.Doctor", store, Fleet.CLUSTER).examine().orElseThrow().defects();
    assertThat(defects).isEmpty();
    ClusterStatus old =
        previous.open(PreviousStatusReader.class, "status.StatusReader", store, Fleet.CLUSTER).read().orElseThrow();
    ClusterStatus current = new StatusReader(store, Fleet.CLUSTER).read().orElseThrow();
    assertThat(old.view()).isEqualTo(current.view());
    assertThat(old.primary()).isEqualTo(current.primary());
    assertThat(old.nodes()).extracting(NodeStatus::node, NodeStatus::state, NodeStatus::incarnation).isEqualTo(
        current.nodes().stream().map(node -> tuple(node.node(), node.state(), node.incarnation())).toList());
  }

  @Test
  void rolling_upgrades_and_rollbacks_violate_no_property_under_random_faults() {
    Map<Boolean, Set<String>> steps =
        Map.of(true, new ConcurrentSkipListSet<>(), false, new ConcurrentSkipListSet<>());
    LongStream.rangeClosed(1, SEEDS).parallel().forEach(seed -> {
      RandomUpgrade upgrade = new RandomUpgrade(seed, previous);
      SimulationResult result = upgrade.run();
      assertThat(result.passed()).as(() -> result.passed() ? "" : upgrade.explain(result)).isTrue();
      assertThat(upgrade.skipped()).as("views that follow a gap, with seed %d", seed).isZero();
      assertThatPreviousToolsRead(upgrade.store());
      upgrade.steps().forEach((isPrevious, taken) -> steps.get(isPrevious).addAll(taken));
    });
    assertThat(steps.values()).as("taken by processes of each build").allSatisfy(taken -> assertThat(taken).contains(
        "ElectPrimary", "MarkNodeFailed", "NodeJoinComplete", "TakeOver", "MigrateActors",
        RandomUpgrade.SUCCEEDS_OTHER_BUILD));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_graceful_rolling_upgrade_and_rollback_lose_no_actor_and_mark_no_node_as_failed(boolean probing) {
    Fleet fleet = Fleets.checked(MembershipConfig.DEFAULT, probing, 1);
    Map<String, Integer> steps = countSteps(fleet);
    fleet.useBuilds((node, time) -> previous);
    Fleets.start(fleet, 3);
    fleet.members().forEach(member -> placeActors(member, 10));
    for (MemberBuild next : List.of(MemberActions.STANDARD, previous)) {
      for (FleetMember member : fleet.members()) {
        restart(fleet, member, next);
        assertThat(fleet.members().stream().mapToInt(m -> m.api().actors().count()).sum()).isEqualTo(30);
      }
    }
    assertThat(steps).doesNotContainKeys("MarkNodeFailed", "TakeOver");
    assertNoViolations(fleet);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_member_of_the_previous_release_hands_its_actors_to_a_new_one_and_takes_them_back(boolean isGraceful) {
    Fleet fleet = Fleets.checked(MembershipConfig.DEFAULT, false, 1);
    List<String> events = new ArrayList<>();
    Function<String, Consumer<MemberBuilder>> recording = build -> builder -> builder.rebalance(false)
        .actorFactory((actor, fence) -> {
          String worker = " " + actor + fence.token();
          events.add("start " + build + worker);
          return () -> events.add("stop " + build + worker);
        });
    List<String> actors = List.of("a", "b", "c");
    FleetMember old = start(fleet, previous, recording.apply("old"));
    actors.forEach(actor -> old.api().actors().place(ActorId.of(actor)));
    await(fleet, "the actors run", () -> events.size() == 3, polls(fleet, 3));

    FleetMember upgraded = start(fleet, MemberActions.STANDARD, recording.apply("new"));
    depart(fleet, old, isGraceful);
    await(fleet, "the new member has the actors", () -> events.size() == 9, Duration.ofMinutes(1));
    FleetMember rolledBack = start(fleet, previous, recording.apply("old"));
    depart(fleet, upgraded, isGraceful);
    await(fleet, "the old member has the actors", () -> events.size() == 15, Duration.ofMinutes(1));

    assertThat(actors).allSatisfy(actor -> assertThat(events).containsSubsequence(
        "start old " + actor + 1, "stop old " + actor + 1, "start new " + actor + 2,
        "stop new " + actor + 2, "start old " + actor + 3));
    assertThat(rolledBack.api().actors().count()).isEqualTo(3);
    assertThatPreviousToolsRead(fleet.store());
    assertNoViolations(fleet);
  }

  private static void depart(Fleet fleet, FleetMember member, boolean isGraceful) {
    if (isGraceful) {
      await(fleet, "the member has left", member.leave()::isDone, polls(fleet, 3));
    }
    member.crash();
  }

  @Test
  void an_observer_is_current_until_the_last_member_of_the_previous_release_has_died() {
    Fleet fleet = Fleets.checked(MembershipConfig.DEFAULT, false, 1);
    fleet.useBuilds((node, time) -> previous);
    Fleets.start(fleet, 2);
    ObserverDriver observer = new ObserverDriver(fleet.store(), fleet.keys(), MembershipListener.SILENT,
        fleet.time()::nowNanos, () -> Instant.EPOCH, () -> 0.5, () -> {}, new Supervisor(failure -> {}));

    for (FleetMember member : fleet.members()) {
      for (int second = 0; second < 60; second++) {
        observer.run();
        assertThat(observer.isCurrent()).isTrue();
        fleet.time().pass(Duration.ofSeconds(1));
      }
      member.crash();
    }
    for (int second = 0; second < 40; second++) {
      fleet.time().pass(Duration.ofSeconds(1));
      observer.run();
    }

    assertThat(observer.isCurrent()).isFalse();
  }

  private static FleetMember start(Fleet fleet, MemberBuild build, Consumer<MemberBuilder> options) {
    fleet.useBuilds((node, time) -> build);
    FleetMember member = fleet.add();
    member.launch(options).join();
    awaitRecovery(fleet);
    return member;
  }

  private static FleetMember startInZone(Fleet fleet, String zone) {
    return start(fleet, MemberActions.STANDARD,
        builder -> builder.tag("zone", zone).placement(LeastLoaded.acrossZones("zone")));
  }

  @Test
  void a_new_strategy_does_not_rebalance_while_a_host_of_the_previous_release_states_another() {
    Fleet fleet = Fleets.checked(MembershipConfig.DEFAULT, false, 1);
    start(fleet, previous, builder -> builder.hostsActors(false));
    FleetMember old = start(fleet, previous, builder -> builder.tag("zone", "b"));
    FleetMember sharing = startInZone(fleet, "b");
    FleetMember alone = startInZone(fleet, "a");
    // The previous release spreads them evenly over the nodes, but the new strategy would put half into zone a.
    IntStream.range(0, 60).forEach(i -> old.api().actors().place(ActorId.of("shard-" + i)));
    fleet.time().pass(polls(fleet, 2));
    Map<ActorId, Long> before = sharing.api().actors().running();

    fleet.time().pass(Duration.ofMinutes(5));

    assertThat(sharing.api().actors().running()).hasSize(20).isEqualTo(before);
    assertThatPreviousToolsRead(fleet.store());

    await(fleet, "the old host has left", old.leave()::isDone, polls(fleet, 3));
    FleetMember upgraded = startInZone(fleet, "b");
    fleet.time().pass(Duration.ofMinutes(2));

    assertThat(List.of(alone, sharing, upgraded)).map(member -> member.api().actors().count())
        .containsExactly(30, 15, 15);
    assertNoViolations(fleet);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eight_nodes_begin_to_send_probes_while_they_are_upgraded(boolean isAscending) {
    Fleet fleet = Fleets.checked(MembershipConfig.DEFAULT, false, 1);
    fleet.useBuilds((node, time) -> previous);
    Fleets.start(fleet, 8);
    fleet.network().enableProbes();

    for (int i = 1; i <= 8; i++) {
      restart(fleet, fleet.node(isAscending ? i : 9 - i), MemberActions.STANDARD);
    }

    assertNoViolations(fleet);
  }

  @Test
  void a_join_does_not_await_the_probe_of_a_node_that_was_rolled_back_and_sends_none() {
    Fleet fleet = Fleets.checked(MembershipConfig.DEFAULT, true, 1);
    Fleets.start(fleet, 2);
    fleet.network().disableProbes();
    restart(fleet, fleet.node(1), previous);
    fleet.network().enableProbes();

    restart(fleet, fleet.node(2), MemberActions.STANDARD);

    assertThat(fleet.node(2).api().view().size()).isEqualTo(2);
    assertNoViolations(fleet);
  }

  @Test
  void a_node_that_returns_and_fails_during_a_rollback_begins_a_new_retention_period() {
    Duration period = Duration.ofMinutes(8);
    MemberSettings settings = MemberSettings.of(MembershipConfig.DEFAULT).withForgetAfter(period);
    Fleet fleet = Fleets.checked(MembershipConfig.DEFAULT, settings, true, 1);
    Fleets.start(fleet, 2);
    FleetMember guest = fleet.node(2);
    Supplier<NodeState> state = () -> new Registry(fleet.store().snapshot(), fleet.keys()).state(guest.node());
    guest.crash();
    fleet.time().pass(period.dividedBy(2));
    assertThat(fleet.store().snapshot().getRange(new Departures(fleet.keys(), Layer.MEMBERSHIP).range())).hasSize(1);

    restart(fleet, fleet.node(1), previous);
    assertThatPreviousToolsRead(fleet.store());
    guest.start();
    awaitRecovery(fleet);
    guest.crash();
    fleet.time().pass(period.dividedBy(2));
    restart(fleet, fleet.node(1), MemberActions.STANDARD);

    fleet.time().pass(period.dividedBy(2));
    assertThat(state.get()).isEqualTo(NodeState.FAILED);
    await(fleet, "the record is removed", () -> state.get() == NodeState.LEFT, period);
    assertNoViolations(fleet);
  }

  private static void restart(Fleet fleet, FleetMember member, MemberBuild build) {
    depart(fleet, member, true);
    fleet.useBuilds((node, time) -> build);
    member.start();
    awaitRecovery(fleet);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void old_and_new_releases_take_turns_holding_a_contended_lock_or_leadership_and_never_overlap(boolean isLock) {
    MixedContention mixed = new MixedContention(previous, isLock, ROUND_TRIP);

    mixed.fleet.members().forEach(mixed::contend);
    await(mixed.fleet, "400 terms have passed", () -> mixed.grants.size() >= 400, Duration.ofMinutes(1));

    assertThat(mixed.violations).isEmpty();
    assertThat(mixed.grants).map(MixedContention.Grant::term).isSorted().doesNotHaveDuplicates();
    for (int from = 0; from < 400; from += 100) {
      assertThat(mixed.grants.subList(from, from + 100)).map(mixed::buildOf).contains("old", "new");
    }
    assertNoViolations(mixed.fleet);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void old_and_new_releases_hand_over_locks_and_leadership_to_each_other_without_waiting_for_a_poll(boolean isLock) {
    MixedContention mixed = new MixedContention(previous, isLock, ROUND_TRIP);
    Fleet fleet = mixed.fleet;
    mixed.request(fleet.node(1), () -> {});
    fleet.time().pass(polls(fleet, 1));

    for (int next : List.of(3, 2, 4, 1, 3, 1)) {
      int before = mixed.grants.size();
      mixed.request(fleet.node(next), () -> {});
      fleet.time().pass(polls(fleet, 2));
      assertThat(mixed.grants).hasSize(before);
      mixed.release(Duration.ZERO, () -> {});
      await(fleet, "n" + next + " holds it", () -> mixed.grants.size() > before, polls(fleet, 1).dividedBy(2));
    }

    assertThat(mixed.violations).isEmpty();
  }
}
