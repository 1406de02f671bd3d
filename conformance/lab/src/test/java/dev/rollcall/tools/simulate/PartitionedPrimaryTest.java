package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests progress when some nodes are dead and the primary is partitioned from some of the survivors. */
class PartitionedPrimaryTest {
  private static final int NODES = 9;
  private static final int DEAD = 3;
  private static final int ACTORS = 10;

  @ParameterizedTest(name = "the primary cannot reach {0} of the living")
  @CsvSource({"1", "2", "3", "4"})
  void a_leaving_member_hands_over_its_actors_although_the_primary_is_partitioned_from_some_members(int unreached) {
    VirtualCluster cluster = VirtualCluster.of(NODES, true);
    FleetMember primary = cluster.primary();
    List<FleetMember> others =
        cluster.members().stream().filter(member -> member != primary).toList();
    cluster.crashOneByOne(others.subList(NODES - 1 - DEAD, NODES - 1));
    FleetMember leaver = others.get(NODES - 2 - DEAD);
    cluster.placeActors(leaver, ACTORS);
    others.subList(0, unreached).forEach(other -> cluster.fleet.partition(primary, other));
    cluster.pass(cluster.timeouts(4, 0));
    assertThat(cluster.fleet.primary()).isPresent();
    assertThat(cluster.members().stream().filter(cluster::isMember)).hasSize(NODES - DEAD);
    CompletableFuture<Void> left = leaver.leave();
    cluster.await("the member has left, and its actors run", () -> left.isDone() && cluster.allActorsRun(),
        cluster.polls(3));
    cluster.assertNoViolations();
  }
}
