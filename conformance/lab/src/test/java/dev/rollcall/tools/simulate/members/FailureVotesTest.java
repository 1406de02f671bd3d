package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.awaitRecovery;
import static dev.rollcall.tools.simulate.cluster.Fleets.countSteps;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a dead node with enough failure votes is marked as failed, although no node monitors it any more. */
class FailureVotesTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);
  private static final int NODES = 5;

  private final Set<String> refusals = new TreeSet<>();

  private Fleet started(long seed) {
    Fleet fleet = new Fleet(new MemoryStore(), CONFIG, SETTINGS, Fleet.Listener.SILENT, seed);
    fleet.useMetrics(new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        if (action.equals("MarkNodeFailed")) {
          refusals.add(result);
        }
      }
    });
    for (int i = 0; i < NODES; i++) {
      fleet.add().start();
    }
    fleet.time().pass(Duration.ofMinutes(1));
    return fleet;
  }

  @Test
  void the_majority_marks_a_dead_node_as_failed_while_another_node_is_isolated() {
    assertMarkedAsFailed(2);
  }

  @Test
  @Tag("slow")
  void the_majority_marks_a_dead_node_as_failed_even_if_an_isolated_node_suspected_it_first() {
    assertMarkedAsFailed(20);
    assertThat(refusals).as("the isolated node tried first for some seed").contains("no_quorum");
  }

  private void assertMarkedAsFailed(int seeds) {
    for (long seed = 1; seed <= seeds; seed++) {
      Fleet fleet = started(seed);
      FleetMember alone = fleet.members().get(NODES - 2);
      FleetMember dead = fleet.members().get(NODES - 1);
      fleet.members().stream().filter(other -> other != alone)
          .forEach(other -> fleet.network().partition(alone, other));
      fleet.time().pass(Duration.ofMinutes(1));
      dead.crash();
      Duration bound = CONFIG.failureTimeout().plus(SETTINGS.pollInterval().multipliedBy(2));
      assertThat(fleet.passUntil(() -> !fleet.primary().orElseThrow().process().view().contains(dead.node()), bound))
          .as("seed %d: %s", seed, fleet).isPresent();
    }
  }

  @Test
  void a_member_casts_its_failure_vote_only_once_even_if_the_dead_node_never_gets_enough_votes() {
    Fleet fleet = Fleets.checked(CONFIG.withVotes(2), false, 1);
    Map<String, Integer> steps = countSteps(fleet);
    Fleets.settle(fleet, 3);
    fleet.node(2).crash();
    fleet.node(3).crash();
    steps.clear();
    fleet.time().pass(Duration.ofMinutes(10));
    assertThat(steps).containsEntry("DetectFailure", 2);
    fleet.node(2).start();
    awaitRecovery(fleet);
  }
}
