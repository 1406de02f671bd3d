package dev.rollcall.detector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Electorate;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that every dead node is eventually marked Failed, although each node monitors only the next few nodes on the
 * ring of node ids. A ring is written with one letter per node in id order: A and J are live Active and Joining nodes,
 * d and j dead ones. The rings have no primary, which is the case with the least monitoring.
 */
class RingTest {
  private static final Set<NodeId> NONE = Set.of();

  private static NodeId id(int i) {
    return NodeId.of(String.format("n%04d", i));
  }

  private static NavigableSet<NodeId> ids(int... numbers) {
    NavigableSet<NodeId> ids = new TreeSet<>();
    IntStream.of(numbers).forEach(i -> ids.add(id(i)));
    return ids;
  }

  private static SortedSet<NodeId> nodes(String ring, String kinds) {
    SortedSet<NodeId> nodes = new TreeSet<>();
    IntStream.range(0, ring.length()).filter(i -> kinds.indexOf(ring.charAt(i)) >= 0).forEach(i -> nodes.add(id(i)));
    return nodes;
  }

  /** The detection time as a number of failure timeouts, and the dead nodes that remain. */
  private record Outcome(int timeouts, Set<NodeId> left) {}

  /** Simulates detection rounds: survivors vote against watched dead nodes, and nodes with enough votes are removed. */
  private static Outcome outcome(String ring, MembershipConfig config) {
    NavigableSet<NodeId> alive = new TreeSet<>(nodes(ring, "AJdj"));
    SortedSet<NodeId> active = nodes(ring, "Ad");
    SortedSet<NodeId> joining = nodes(ring, "Jj");
    SortedSet<NodeId> survivors = nodes(ring, "AJ");
    SortedSet<NodeId> dead = nodes(ring, "dj");
    SortedMap<NodeId, SortedSet<NodeId>> suspicions = new TreeMap<>();
    for (int timeouts = 0;; timeouts++) {
      Electorate before = new Electorate(active, joining, suspicions, config.votes());
      Map<NodeId, List<NodeId>> watched = new HashMap<>();
      survivors.forEach(self -> watched.put(self, Ring.watched(
          self, config.successors(), alive, before.doomed(), before.suspectedBy(self))));
      boolean changed = false;
      for (NodeId self : survivors) {
        for (NodeId target : watched.get(self)) {
          changed |= dead.contains(target) && suspicions.computeIfAbsent(target, t -> new TreeSet<>()).add(self);
        }
      }
      Set<NodeId> doomed = new Electorate(active, joining, suspicions, config.votes()).doomed();
      if (!changed && doomed.isEmpty()) {
        return new Outcome(timeouts, dead);
      }
      for (Set<NodeId> nodes : List.of(alive, active, joining, dead)) {
        nodes.removeAll(doomed);
      }
      suspicions.keySet().removeAll(doomed);
    }
  }

  private static MembershipConfig config(int votes, int successors) {
    return MembershipConfig.DEFAULT.withSuccessors(successors).withVotes(votes);
  }

  @Test
  void a_node_monitors_the_next_nodes_on_the_ring_of_ids_and_wraps_around_at_the_end() {
    NavigableSet<NodeId> alive = ids(0, 1, 2, 3, 4);
    assertThat(Ring.watched(id(3), 3, alive, NONE, NONE)).containsExactly(id(4), id(0), id(1));
    assertThat(Ring.watched(id(0), 9, alive, NONE, NONE)).containsExactly(id(1), id(2), id(3), id(4));
    assertThat(Ring.watched(id(7), 1, alive, NONE, NONE)).as("of a node that sends none itself").containsExactly(id(0));
    assertThat(Ring.watched(id(0), 1, ids(0), NONE, NONE)).isEmpty();
  }

  @Test
  void nodes_that_already_have_enough_failure_votes_are_skipped_when_choosing_which_nodes_to_monitor() {
    assertThat(Ring.watched(id(0), 2, ids(0, 1, 2, 3, 4, 5), ids(1, 2, 4), NONE)).containsExactly(id(3), id(5));
  }

  @Test
  void suspected_nodes_stay_monitored_but_do_not_count_towards_the_limit_on_monitored_nodes() {
    assertThat(Ring.watched(id(0), 2, ids(0, 1, 2, 3, 4, 5), NONE, ids(1, 3, 5)))
        .containsExactly(id(1), id(2), id(3), id(4), id(5));
    assertThat(Ring.watched(id(0), 2, ids(0, 1, 2, 3, 4, 5), ids(1, 3), ids(1, 2)))
        .as("some of them doomed").containsExactly(id(1), id(2), id(4), id(5));
  }

  /**
   * Generates rings of 5 to 500 nodes. A stretch of consecutive live or dead nodes may be far longer than the number of
   * nodes that one member monitors.
   */
  @Provide
  static Arbitrary<String> rings() {
    Arbitrary<String> runs = Arbitraries.of('A', 'J', 'd', 'j')
        .flatMap(kind -> Arbitraries.integers().between(1, 60).map(length -> String.valueOf(kind).repeat(length)));
    return runs.list().ofMinSize(1).ofMaxSize(12).map(all -> String.join("", all))
        .map(ring -> ring.substring(0, Math.min(500, ring.length()))).filter(ring -> ring.length() >= 5);
  }

  /** Generates rings with one to six survivors at random positions. */
  @Provide
  static Arbitrary<String> massacres() {
    return Arbitraries.integers().between(5, 500)
        .flatMap(size -> Arbitraries.integers().between(0, size - 1).set().ofMinSize(1).ofMaxSize(6).map(survivors -> {
          StringBuilder ring = new StringBuilder("d".repeat(size));
          survivors.forEach(i -> ring.setCharAt(i, i % 3 == 0 ? 'J' : 'A'));
          return ring.toString();
        }));
  }

  @Property(tries = 150)
  @net.jqwik.api.Tag("slow")
  void every_dead_node_is_removed_if_enough_voters_survive(
      @ForAll("rings") String ring, @ForAll @IntRange(min = 1, max = 6) int votes,
      @ForAll @IntRange(max = 4) int more) {
    int survivors = nodes(ring, "AJ").size();
    if (survivors > 0) {
      int wanted = Math.min(votes, survivors);
      assertThat(outcome(ring, config(wanted, wanted + more)).left()).isEmpty();
    }
  }

  @Property(tries = 100)
  @net.jqwik.api.Tag("slow")
  void a_few_surviving_nodes_remove_all_dead_nodes_wherever_they_are_on_the_monitoring_ring(
      @ForAll("massacres") String ring, @ForAll @IntRange(min = 1, max = 6) int votes,
      @ForAll @IntRange(max = 4) int more) {
    int wanted = Math.min(votes, nodes(ring, "AJ").size());
    assertThat(outcome(ring, config(wanted, wanted + more)).left()).isEmpty();
  }

  /**
   * Each node monitors the next N nodes on the ring. Nodes that it already suspects must not count towards N. Otherwise
   * the two survivors would never vote against the same dead node.
   */
  @Test
  void two_survivors_remove_long_stretches_of_dead_nodes_from_the_monitoring_ring() {
    assertThat(outcome("AddddAdddd", config(2, 4)).left()).isEmpty();
    assertThat(outcome("A" + "d".repeat(200) + "J" + "d".repeat(200), config(2, 2)).left()).isEmpty();
  }

  @Test
  void a_single_survivor_cannot_remove_dead_nodes_if_a_removal_requires_two_failure_votes() {
    assertThat(outcome("Adddd", config(2, 4)).left()).isEqualTo(nodes("Adddd", "d"));
    assertThat(outcome("Ad", config(2, 4)).left()).as("half of two is one").isEmpty();
  }

  /** Shows that if marking a node as failed takes N votes, each node must monitor at least N nodes. */
  @Test
  void a_dead_node_is_monitored_only_by_the_nodes_just_before_it_on_the_ring_of_node_ids() {
    String ring = "AAAAAAd";
    for (NodeId self : nodes(ring, "A")) {
      boolean near = self.compareTo(id(4)) >= 0;
      assertThat(Ring.watched(self, 2, new TreeSet<>(nodes(ring, "Ad")), NONE, NONE).contains(id(6))).isEqualTo(near);
    }
  }

  @ParameterizedTest
  @CsvSource({"1,4,10", "2,4,14", "3,4,20", "1,8,5"})
  void forty_dead_nodes_adjacent_on_the_ring_are_removed_within_a_bounded_number_of_failure_timeouts(
      int votes, int successors, int timeouts) {
    String ring = "A".repeat(60) + "d".repeat(40);
    Outcome outcome = outcome(ring, config(votes, successors));
    assertThat(outcome.left()).isEmpty();
    assertThat(outcome.timeouts()).isLessThanOrEqualTo(timeouts);
  }
}
