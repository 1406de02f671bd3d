package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.crashOneByOne;
import static dev.rollcall.tools.simulate.cluster.Fleets.placeActors;
import static dev.rollcall.tools.simulate.cluster.Fleets.polls;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests progress when some nodes are dead and the primary is partitioned from some of the survivors. */
@Tag("slow")
class PartitionedPrimaryTest {
  private static final int NODES = 9;
  private static final int DEAD = 3;
  private static final int ACTORS = 10;

  @ParameterizedTest(name = "the primary cannot reach {0} of the living")
  @CsvSource({"1", "2", "3", "4"})
  void a_leaving_member_hands_over_its_actors_although_the_primary_is_partitioned_from_some_members(int unreached) {
    Fleet fleet = Fleets.settled(NODES, true);
    FleetMember primary = fleet.primary().orElseThrow();
    List<FleetMember> others =
        fleet.members().stream().filter(member -> member != primary).toList();
    crashOneByOne(fleet, others.subList(NODES - 1 - DEAD, NODES - 1));
    FleetMember leaver = others.get(NODES - 2 - DEAD);
    placeActors(leaver, ACTORS);
    others.subList(0, unreached).forEach(other -> fleet.network().partition(primary, other));
    fleet.time().pass(timeouts(fleet, 4, 0));
    assertThat(fleet.primary()).isPresent();
    assertThat(fleet.members().stream().filter(FleetMember::isMember)).hasSize(NODES - DEAD);
    CompletableFuture<Void> left = leaver.leave();
    await(fleet, "the member has left, and its actors run", () -> left.isDone() && fleet.arePlacedActorsRunning(),
        polls(fleet, 3));
    assertNoViolations(fleet);
  }
}
