package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.awaitRecovery;
import static dev.rollcall.tools.simulate.cluster.Fleets.countSteps;
import static dev.rollcall.tools.simulate.cluster.Fleets.crashOneByOne;
import static dev.rollcall.tools.simulate.cluster.Fleets.nonPrimary;
import static dev.rollcall.tools.simulate.cluster.Fleets.placeActors;
import static dev.rollcall.tools.simulate.cluster.Fleets.polls;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests graceful leaves of members with actors while other members are dead or leaving too. */
class LeaveTest {
  private static final int ACTORS = 10;
  private static final int MAX_MIGRATION_STEPS = 5;

  @ParameterizedTest(name = "probes {0}, the primary leaves {1}")
  @CsvSource({"true, false", "true, true", "false, false", "false, true"})
  void the_last_remaining_member_takes_over_the_actors_of_a_leaving_one(boolean probing, boolean primaryLeaves) {
    Fleet fleet = Fleets.checked(MembershipConfig.DEFAULT, probing, 1);
    Map<String, Integer> steps = countSteps(fleet);
    Fleets.settle(fleet, 3);
    crashOneByOne(fleet, List.of(fleet.node(3)));
    FleetMember leaver = primaryLeaves ? fleet.primary().orElseThrow() : nonPrimary(fleet);
    FleetMember stays = fleet.node(leaver == fleet.node(1) ? 2 : 1);
    placeActors(leaver, ACTORS);
    steps.clear();
    CompletableFuture<Void> left = leaver.leave();
    await(fleet, "its actors run at the last one",
        () -> left.isDone() && stays.api().actors().count() == ACTORS && fleet.arePlacedActorsRunning(),
        polls(fleet, 3));
    fleet.time().pass(timeouts(fleet, 4, 0));
    assertThat(stays.isPrimary()).isTrue();
    assertThat(steps.getOrDefault("MigrateActors", 0)).as("each is a line in the log")
        .isLessThanOrEqualTo(MAX_MIGRATION_STEPS);
    assertNoViolations(fleet);
  }

  @ParameterizedTest(name = "{0} nodes")
  @ValueSource(ints = {2, 3, 5, 9})
  void members_that_all_leave_together_do_not_wait_to_hand_over_their_actors(int nodes) {
    Fleet fleet = Fleets.settled(nodes, true);
    fleet.members().forEach(member -> placeActors(member, ACTORS));
    List<CompletableFuture<Void>> left = fleet.members().stream().map(FleetMember::leave).toList();
    await(fleet, "all have left", () -> left.stream().allMatch(CompletableFuture::isDone), polls(fleet, 2));
    fleet.members().forEach(FleetMember::crash);
    fleet.members().forEach(FleetMember::start);
    awaitRecovery(fleet);
    assertThat(fleet.members().stream().mapToInt(member -> member.api().actors().count()).sum())
        .isEqualTo(nodes * ACTORS);
    assertNoViolations(fleet);
  }

  @ParameterizedTest(name = "node {0} stays, probes {1}")
  @CsvSource({"1, true", "5, true", "9, true", "1, false"})
  void a_member_detects_dead_nodes_even_while_all_other_live_nodes_are_leaving(int staying, boolean probing) {
    Fleet fleet = Fleets.settled(9, probing);
    fleet.members().forEach(member -> placeActors(member, 2));
    for (int after = 1; after <= 8; after++) {
      FleetMember member = fleet.node((staying - 1 + after) % 9 + 1);
      if (after <= 5) {
        member.leave();
      } else {
        member.crash();
      }
    }
    await(fleet, "the cluster has recovered", fleet::hasRecovered,
        fleet.settings().recoveryBound(fleet.config(), 0));
    assertNoViolations(fleet);
  }
}
