package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.assertNoViolations;
import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.polls;
import static dev.rollcall.tools.simulate.cluster.Fleets.timeouts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a long partition with the primary in the minority, while both sides can reach the store. */
class SplitTest {

  @ParameterizedTest(name = "{0} nodes split from {1}, seed {2}")
  @CsvSource({"1, 2, 1", "4, 5, 1", "4, 5, 2"})
  void only_the_majority_side_of_a_partition_elects_a_primary_and_it_does_so_once(int smaller, int larger, long seed) {
    assertOneElection(smaller, larger, seed);
  }

  @ParameterizedTest(name = "{0} nodes split from {1}, seed {2}")
  @CsvSource({"9, 11, 1", "9, 11, 2", "9, 11, 3", "3, 17, 1", "19, 21, 1"})
  @Tag("slow")
  void the_majority_side_of_a_large_cluster_elects_a_primary_once(int smaller, int larger, long seed) {
    assertOneElection(smaller, larger, seed);
  }

  private static void assertOneElection(int smaller, int larger, long seed) {
    Fleet fleet = Fleets.settled(smaller + larger, true, MembershipConfig.DEFAULT, seed);
    List<FleetMember> others = new ArrayList<>(fleet.members());
    others.remove(fleet.primary().orElseThrow());
    Collections.shuffle(others, new Random(seed));
    List<FleetMember> minority = new ArrayList<>(others.subList(0, smaller - 1));
    minority.add(fleet.primary().orElseThrow());
    List<FleetMember> majority = others.subList(smaller - 1, others.size());
    long before = term(fleet);
    minority.forEach(one -> majority.forEach(other -> fleet.network().partition(one, other)));
    await(fleet, "the larger side has a primary", () -> majority.stream().anyMatch(FleetMember::isPrimary),
        polls(fleet, 3));
    fleet.time().pass(timeouts(fleet, 10, 0));
    assertThat(term(fleet)).as("elections").isEqualTo(before + 1);
    assertThat(majority).anyMatch(FleetMember::isPrimary);
    assertThat(fleet.members()).as("no node is marked as failed").allMatch(FleetMember::isMember);
    assertNoViolations(fleet);
  }

  private static long term(Fleet fleet) {
    return fleet.registry().primary().term();
  }
}
