package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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
    VirtualCluster cluster = VirtualCluster.of(3, probing);
    cluster.crashOneByOne(List.of(cluster.node(3)));
    FleetMember leaver = primaryLeaves ? cluster.primary() : cluster.other();
    FleetMember stays = cluster.node(leaver == cluster.node(1) ? 2 : 1);
    cluster.placeActors(leaver, ACTORS);
    cluster.steps.clear();
    CompletableFuture<Void> left = leaver.leave();
    cluster.await("its actors run at the last one",
        () -> left.isDone() && stays.api().actors().count() == ACTORS && cluster.allActorsRun(), cluster.polls(3));
    cluster.pass(cluster.timeouts(4, 0));
    assertThat(stays.isPrimary()).isTrue();
    assertThat(cluster.steps.getOrDefault("MigrateActors", 0)).as("each is a line in the log")
        .isLessThanOrEqualTo(MAX_MIGRATION_STEPS);
    cluster.assertNoViolations();
  }

  @ParameterizedTest(name = "{0} nodes")
  @ValueSource(ints = {2, 3, 5, 9})
  void members_that_all_leave_together_do_not_wait_to_hand_over_their_actors(int nodes) {
    VirtualCluster cluster = VirtualCluster.of(nodes, true);
    cluster.members().forEach(member -> cluster.placeActors(member, ACTORS));
    List<CompletableFuture<Void>> left = cluster.members().stream().map(FleetMember::leave).toList();
    cluster.await("all have left", () -> left.stream().allMatch(CompletableFuture::isDone), cluster.polls(2));
    cluster.members().forEach(FleetMember::crash);
    cluster.members().forEach(FleetMember::start);
    cluster.awaitRecovery();
    assertThat(cluster.members().stream().mapToInt(member -> member.api().actors().count()).sum())
        .isEqualTo(nodes * ACTORS);
    cluster.assertNoViolations();
  }

  @ParameterizedTest(name = "node {0} stays, probes {1}")
  @CsvSource({"1, true", "5, true", "9, true", "1, false"})
  void a_member_detects_dead_nodes_even_while_all_other_live_nodes_are_leaving(int staying, boolean probing) {
    VirtualCluster cluster = VirtualCluster.of(9, probing);
    cluster.members().forEach(member -> cluster.placeActors(member, 2));
    for (int after = 1; after <= 8; after++) {
      FleetMember member = cluster.node((staying - 1 + after) % 9 + 1);
      if (after <= 5) {
        member.leave();
      } else {
        member.crash();
      }
    }
    cluster.await("the cluster has recovered", cluster::hasRecovered,
        cluster.settings.recoveryBound(cluster.config, 0));
    cluster.assertNoViolations();
  }
}
