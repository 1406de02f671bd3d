package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.doctor.Defect;
import dev.rollcall.doctor.Examination;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.schema.SharedSettings;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.NodeStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters that are upgraded from each release node by node, and go back: gracefully, and under random faults. */
class UpgradeTest {
  private static final int SEEDS = 60;
  private static final Duration ROUND_TRIP = Duration.ofMillis(2);
  private static final EarlierBuild FIRST = new EarlierBuild("e7b0a50f");

  /** The doctor of any build. */
  private interface AnyDoctor {
    Optional<Examination> examine();
  }

  /** The status reader of any build. */
  private interface AnyStatusReader {
    Optional<ClusterStatus> read();
  }

  /** An earlier doctor may meet keys that it does not know, and must leave them alone. */
  private static void earlierToolsRead(EarlierBuild build, MemoryStore store) {
    List<Defect> defects = build.open(AnyDoctor.class, "doctor.Doctor", store, Fleet.CLUSTER)
        .examine().orElseThrow().defects();
    assertThat(defects).filteredOn(defect -> defect.kind() != Defect.Kind.UNKNOWN || defect.removable()).isEmpty();
    ClusterStatus earlier = build
        .open(AnyStatusReader.class, "status.StatusReader", store, Fleet.CLUSTER).read().orElseThrow();
    ClusterStatus today = new StatusReader(store, Fleet.CLUSTER).read().orElseThrow();
    assertThat(earlier.view()).isEqualTo(today.view());
    assertThat(earlier.primary()).isEqualTo(today.primary());
    assertThat(earlier.nodes()).extracting(NodeStatus::node, NodeStatus::state, NodeStatus::incarnation).isEqualTo(
        today.nodes().stream().map(node -> tuple(node.node(), node.state(), node.incarnation())).toList());
  }

  /**
   * Runs random schedules in which nodes change their build, and checks all properties.
   *
   * @param more what processes of each build must have taken besides the usual steps
   * @return how many views followed a gap in the change log
   */
  private static int mix(EarlierBuild build, int seeds, Map<ScheduledAction, Double> rates, String... more) {
    Map<Boolean, Set<String>> steps =
        Map.of(true, new ConcurrentSkipListSet<>(), false, new ConcurrentSkipListSet<>());
    AtomicInteger skipped = new AtomicInteger();
    LongStream.rangeClosed(1, seeds).parallel().forEach(seed -> {
      UpgradeStorm storm = new UpgradeStorm(seed, build, rates);
      SimulationResult result = storm.run();
      assertThat(result.isFine()).as(() -> result.isFine() ? "" : storm.explain(result)).isTrue();
      assertThat(storm.listeners().violations()).as("seed %d", seed).isEmpty();
      earlierToolsRead(build, storm.store());
      skipped.addAndGet(storm.listeners().skipped());
      storm.steps().forEach((earlier, taken) -> steps.get(earlier).addAll(taken));
    });
    assertThat(steps.values()).as("taken by processes of each build").allSatisfy(taken -> assertThat(taken)
        .contains("ElectPrimary", "MarkNodeFailed", "NodeJoinComplete", "TakeOver", "MigrateActors")
        .containsAll(List.of(more)));
    return skipped.get();
  }

  @Test
  void when_nodes_change_between_e7b0a50f_and_this_build_under_faults_then_all_promises_hold() {
    assertThat(mix(FIRST, 2 * SEEDS / 3, ScheduleGenerator.RATES)).as("views that follow a gap").isPositive();
  }

  /** These releases have elections, and write the change log. */
  @ParameterizedTest
  @ValueSource(strings = {"5cb8cbb0", "9e963e32"})
  void when_nodes_change_between_a_later_release_and_this_build_under_faults_then_all_promises_hold(String commit) {
    Map<ScheduledAction, Double> rates = new HashMap<>(ScheduleGenerator.RATES);
    rates.put(ScheduledAction.CAMPAIGN, 10.0);
    assertThat(mix(new EarlierBuild(commit), SEEDS / 3, rates, UpgradeStorm.SUCCEEDS_OTHER_BUILD))
        .as("views that follow a gap").isZero();
  }

  /** A process of e7b0a50f goes on claiming to be primary after another one was elected. */
  @Test
  void when_records_of_the_earlier_build_state_todays_level_then_two_nodes_are_primary_at_once() {
    MemberBuild posing = (context, settings, environment) -> FIRST.start(
        new NodeContext(context.self(), context.address(), SharedSettings.of(context.config()).in(context.tags()),
            context.keys(), context.store(), context.clock(), context.wallClock(), context.reachability(),
            context.config(), context.tokens(), context.journal()),
        settings, environment);
    assertThat(LongStream.rangeClosed(1, SEEDS)
        .mapToObj(seed -> new UpgradeStorm(seed, posing, ScheduleGenerator.RATES).run().broken())
        .filter(broken -> !broken.isEmpty()).findFirst()).hasValueSatisfying(
            broken -> assertThat(broken).contains("NoSplitBrain"));
  }

  @ParameterizedTest
  @CsvSource({"e7b0a50f, true", "e7b0a50f, false", "5cb8cbb0, true", "5cb8cbb0, false", "9e963e32, true",
      "9e963e32, false"})
  void when_nodes_change_their_build_one_by_one_then_all_actors_run_and_no_node_fails(String commit, boolean probing) {
    EarlierBuild earlier = new EarlierBuild(commit);
    MembershipConfig config = MembershipConfig.DEFAULT;
    VirtualCluster cluster = VirtualCluster.of(config, MemberSettings.of(config), probing, 1);
    cluster.fleet.installed((node, time) -> earlier);
    for (int i = 0; i < 3; i++) {
      cluster.fleet.add().start();
    }
    cluster.mustBecomeWhole();
    cluster.members().forEach(member -> cluster.placeActors(member, 10));
    for (MemberBuild next : List.of(MemberActions.STANDARD, earlier)) {
      cluster.fleet.installed((node, time) -> next);
      for (FleetMember member : cluster.members()) {
        CompletableFuture<Void> left = member.leave();
        cluster.mustCome("it has left", left::isDone, cluster.polls(3));
        member.crash();
        member.start();
        cluster.mustBecomeWhole();
        assertThat(cluster.members().stream().mapToInt(m -> m.driver().actors().count()).sum()).isEqualTo(30);
      }
    }
    assertThat(cluster.steps).doesNotContainKeys("MarkNodeFailed", "TakeOver");
    cluster.mustHaveBeenSafe();
  }

  @ParameterizedTest
  @CsvSource({"9e963e32, true", "9e963e32, false", "5cb8cbb0, false"})
  void when_both_builds_contend_for_a_name_then_one_member_holds_it_and_both_make_progress(
      String commit, boolean isLock) {
    MixedContention mixed = new MixedContention(new EarlierBuild(commit), isLock, ROUND_TRIP);

    mixed.cluster.members().forEach(mixed::contend);
    mixed.cluster.mustCome("400 terms have passed", () -> mixed.grants.size() >= 400, Duration.ofMinutes(1));

    assertThat(mixed.violations).isEmpty();
    assertThat(mixed.grants).map(MixedContention.Grant::term).isSorted().doesNotHaveDuplicates();
    for (int from = 0; from < 400; from += 100) {
      assertThat(mixed.grants.subList(from, from + 100)).map(mixed::buildOf).contains("old", "new");
    }
    mixed.cluster.mustHaveBeenSafe();
  }

  @ParameterizedTest
  @CsvSource({"9e963e32, true", "9e963e32, false", "5cb8cbb0, false"})
  void when_a_name_is_released_then_a_waiter_of_the_other_build_takes_it_without_a_poll(String commit, boolean isLock) {
    MixedContention mixed = new MixedContention(new EarlierBuild(commit), isLock, ROUND_TRIP);
    VirtualCluster cluster = mixed.cluster;
    mixed.request(cluster.node(1), () -> {});
    cluster.pass(cluster.polls(1));

    for (int next : List.of(3, 2, 4, 1, 3, 1)) {
      int before = mixed.grants.size();
      mixed.request(cluster.node(next), () -> {});
      cluster.pass(cluster.polls(2));
      assertThat(mixed.grants).hasSize(before);
      mixed.release(Duration.ZERO, () -> {});
      cluster.mustCome("n" + next + " holds it", () -> mixed.grants.size() > before, cluster.polls(1).dividedBy(2));
    }

    assertThat(mixed.violations).isEmpty();
  }
}
