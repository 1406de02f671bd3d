package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Transaction;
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
    VirtualCluster cluster = VirtualCluster.of(smaller + larger, true, MembershipConfig.DEFAULT, seed);
    List<FleetMember> others = new ArrayList<>(cluster.members());
    others.remove(cluster.primary());
    Collections.shuffle(others, new Random(seed));
    List<FleetMember> minority = new ArrayList<>(others.subList(0, smaller - 1));
    minority.add(cluster.primary());
    List<FleetMember> majority = others.subList(smaller - 1, others.size());
    long before = term(cluster);
    minority.forEach(one -> majority.forEach(other -> cluster.fleet.partition(one, other)));
    cluster.await("the larger side has a primary", () -> majority.stream().anyMatch(FleetMember::isPrimary),
        cluster.polls(3));
    cluster.pass(cluster.timeouts(10, 0));
    assertThat(term(cluster)).as("elections").isEqualTo(before + 1);
    assertThat(majority).anyMatch(FleetMember::isPrimary);
    assertThat(cluster.members()).as("no node is marked as failed").allMatch(cluster::isMember);
    cluster.assertNoViolations();
  }

  private static long term(VirtualCluster cluster) {
    try (Transaction transaction = cluster.fleet.store().begin()) {
      return new Registry(transaction.snapshot(), cluster.fleet.keys()).primary().term();
    }
  }
}
