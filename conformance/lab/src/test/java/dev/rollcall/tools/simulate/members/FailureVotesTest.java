package dev.rollcall.tools.simulate.members;

import static dev.rollcall.tools.simulate.cluster.Fleets.await;
import static dev.rollcall.tools.simulate.cluster.Fleets.awaitRecovery;
import static dev.rollcall.tools.simulate.cluster.Fleets.countSteps;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.rollcall.Election;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a dead node with enough failure votes is marked as failed, although no node monitors it any more, and what
 * members do while votes are missing.
 */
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

  /** Lets each of these nodes lead one more election, and returns the elections, for which the waiter campaigns. */
  private static List<Election> waitBehind(Fleet fleet, FleetMember waiter, int... leaders) {
    List<Election> awaited = new ArrayList<>();
    for (int leader : leaders) {
      String name = "election" + awaited.size();
      await(fleet, "a leader", fleet.node(leader).api().election(name).campaign()::isDone, CONFIG.leaseDuration());
      awaited.add(waiter.api().election(name));
    }
    awaited.forEach(Election::campaign);
    fleet.time().pass(CONFIG.leaseDuration());
    return awaited;
  }

  /** Returns the transactions of the only survivor, until its frequent checks for a second vote have ended. */
  private static long transactionsBehind(int... leaders) {
    Fleet fleet = Fleets.settled(NODES, false, CONFIG.withVotes(2), 1);
    FleetMember waiter = fleet.node(1);
    List<Election> awaited = waitBehind(fleet, waiter, leaders);
    long before = waiter.store().transactions();

    fleet.members().stream().filter(other -> other != waiter).forEach(FleetMember::crash);
    fleet.time().pass(SETTINGS.failoverBound(CONFIG).plus(Fleets.polls(fleet, 2)));

    assertThat(awaited).noneMatch(Election::isLeader);
    long transactions = waiter.store().transactions() - before;
    fleet.shutDown();
    return transactions;
  }

  @Test
  void four_dead_leaders_that_lack_a_vote_are_checked_about_as_often_as_one() {
    assertThat(transactionsBehind(2, 3, 4, 5)).isCloseTo(transactionsBehind(2, 2, 2, 2), withinPercentage(50));
  }

  @Test
  @Tag("slow")
  void a_waiter_succeeds_three_dead_leaders_soon_after_their_second_vote() {
    assertThat(LongStream.rangeClosed(1, 16).mapToObj(FailureVotesTest::takeoverTime))
        .allSatisfy(took -> assertThat(took).isLessThan(SETTINGS.failoverBound(CONFIG)));
  }

  private static Duration takeoverTime(long seed) {
    Fleet fleet = Fleets.checked(CONFIG.withVotes(2), false, seed);
    Random random = new Random(seed);
    // Members that start at different times poll, and so vote, at different times.
    for (int i = 0; i < 7; i++) {
      fleet.add().start();
      fleet.time().pass(Duration.ofMillis(500 + random.nextInt(2_500)));
    }
    List<Election> awaited = waitBehind(fleet, fleet.node(7), 2, 4, 6);

    IntStream.of(2, 4, 6).forEach(leader -> fleet.node(leader).crash());
    Duration took = fleet.passUntil(() -> awaited.stream().allMatch(Election::isLeader), Duration.ofMinutes(1))
        .orElseThrow();

    fleet.shutDown();
    return took;
  }
}
