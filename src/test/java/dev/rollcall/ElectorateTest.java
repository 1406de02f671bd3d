package dev.rollcall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.protocol.Council;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rules on votes, and those on quorums that {@link Council} derives from them. */
class ElectorateTest {
  private static final NodeId JOINER = NodeId.of("joiner");

  @ParameterizedTest(name = "{0} Active, {1} Joining, {2} votes configured: {3}")
  @CsvSource({"1,0,1,1", "2,0,1,1", "2,0,2,1", "3,0,2,2", "4,0,2,2", "5,0,9,3", "6,0,3,3",
      "0,1,1,1", "1,1,2,1", "1,2,2,2", "0,4,9,2", "2,3,9,3", "0,0,1,0"})
  void the_required_failure_votes_are_capped_at_half_of_the_voters(
      int active, int joining, int configured, int needed) {
    Electorate electorate = new Electorate(nodes(0, active), nodes(active, active + joining), suspicions(), configured);
    assertThat(electorate.voters()).isEqualTo(active + joining);
    assertThat(electorate.votesNeeded()).isEqualTo(needed);
  }

  @Test
  void a_node_is_voted_out_once_it_has_the_required_number_of_failure_votes() {
    Electorate electorate = new Electorate(nodes(0, 4), nodes(4, 5), suspicions(0, 1, 1, 2, 1, 4, 3, 0), 2);
    assertThat(electorate.doomed()).containsExactly(node(1));
    assertThat(electorate.isDoomed(node(1))).isTrue();
    assertThat(electorate.isDoomed(node(0))).isFalse();
    assertThat(electorate.isDoomed(node(2))).isFalse();
    assertThat(electorate.living()).containsExactly(node(0), node(2), node(3));
    assertThat(electorate.suspectedBy(node(4))).containsExactly(node(1));
    assertThat(electorate.suspectedBy(node(3))).isEmpty();
  }

  @ParameterizedTest(name = "{0} Active, {1} of them doomed: {2} elect, {3} stay")
  @CsvSource({"1,0,1,1", "2,0,2,1", "3,0,2,2", "4,0,3,2", "5,0,3,3", "3,1,2,1", "3,2,1,1", "5,3,2,1", "7,6,1,1"})
  void election_requires_a_majority_but_staying_primary_requires_only_half(
      int active, int doomed, int quorum, int stay) {
    Electorate electorate = electorate(active, doomed);
    for (int reached = 1; reached <= active - doomed; reached++) {
      Set<NodeId> nodes = new HashSet<>(nodes(0, reached));
      assertThat(new Council(electorate, node(0)).hasQuorum(nodes::contains)).isEqualTo(reached >= quorum);
      assertThat(new Council(electorate, node(0)).mayStay(nodes::contains)).isEqualTo(reached >= stay);
    }
  }

  @Test
  void a_node_always_counts_itself_as_reachable() {
    assertThat(new Council(electorate(1, 0), node(0)).hasQuorum(n -> false)).isTrue();
    assertThat(new Council(electorate(2, 0), node(0)).hasQuorum(n -> false)).isFalse();
    assertThat(new Council(electorate(2, 0), node(0)).mayStay(n -> false)).isTrue();
  }

  @Test
  void a_node_that_is_joining_or_voted_out_counts_only_towards_its_own_quorum() {
    Electorate electorate = electorate(3, 1);
    assertThat(new Council(electorate, JOINER).nodes()).containsExactly(JOINER, node(0), node(1));
    assertThat(new Council(electorate, node(0)).nodes()).containsExactly(node(0), node(1));
    assertThat(new Council(electorate, node(2)).nodes()).as("of a doomed node").containsExactly(node(0), node(1),
        node(2));
    assertThat(new Council(electorate, JOINER).hasQuorum(node(0)::equals)).isTrue();
    assertThat(new Council(electorate, JOINER).hasQuorum(n -> false)).isFalse();
  }

  @Test
  void a_joining_node_forms_a_quorum_by_itself_if_no_active_node_is_alive() {
    assertThat(new Council(electorate(0, 0), JOINER).hasQuorum(n -> false)).isTrue();
    assertThat(new Council(electorate(1, 1), JOINER).hasQuorum(n -> false)).isTrue();
  }

  @Test
  void a_node_cannot_be_both_active_and_joining() {
    assertThatThrownBy(() -> new Electorate(nodes(0, 2), nodes(1, 3), suspicions(), 1))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("n1");
  }

  /** Tries every split of the live nodes into two sides that cannot reach each other. */
  @Test
  void at_most_one_side_of_a_partition_has_a_quorum() {
    for (int active = 2; active <= 9; active++) {
      for (int doomed = 0; doomed <= active - 2; doomed++) {
        Electorate electorate = electorate(active, doomed);
        for (Set<NodeId> one : subsets(active - doomed)) {
          SortedSet<NodeId> other = new TreeSet<>(electorate.living());
          other.removeAll(one);
          if (!one.isEmpty() && !other.isEmpty()) {
            NodeId first = one.iterator().next();
            boolean decides = new Council(electorate, first).hasQuorum(one::contains);
            assertThat(decides && new Council(electorate, other.first()).hasQuorum(other::contains)).isFalse();
            assertThat(decides && new Council(electorate, other.first()).mayStay(other::contains)).isFalse();
          }
        }
      }
    }
  }

  @Test
  void reaching_an_additional_node_never_loses_a_quorum() {
    for (int active = 1; active <= 7; active++) {
      Electorate electorate = electorate(active, 0);
      for (Set<NodeId> reached : subsets(active)) {
        for (NodeId more : electorate.living()) {
          Set<NodeId> all = new HashSet<>(reached);
          all.add(more);
          assertThat(new Council(electorate, JOINER).hasQuorum(reached::contains)
              && !new Council(electorate, JOINER).hasQuorum(all::contains))
              .isFalse();
        }
      }
    }
  }

  @Test
  void voting_out_an_unreachable_node_never_loses_a_quorum() {
    for (int active = 2; active <= 7; active++) {
      for (Set<NodeId> reached : subsets(active - 1)) {
        assertThat(new Council(electorate(active, 0), node(0)).hasQuorum(reached::contains)
            && !new Council(electorate(active, 1), node(0)).hasQuorum(reached::contains)).isFalse();
      }
    }
  }

  /** Returns all subsets of the nodes numbered 0 to {@code nodes - 1}. */
  private static List<Set<NodeId>> subsets(int nodes) {
    return IntStream.range(0, 1 << nodes).<Set<NodeId>>mapToObj(bits -> IntStream.range(0, nodes)
        .filter(i -> (bits >> i & 1) > 0).mapToObj(ElectorateTest::node).collect(Collectors.toCollection(TreeSet::new)))
        .toList();
  }

  /** Builds the voting state of a cluster of Active nodes. Node 0 has voted out the last {@code doomed} nodes. */
  private static Electorate electorate(int active, int doomed) {
    SortedMap<NodeId, SortedSet<NodeId>> suspicions = new TreeMap<>();
    nodes(active - doomed, active).forEach(target -> suspicions.put(target, new TreeSet<>(Set.of(node(0)))));
    return new Electorate(nodes(0, active), List.of(), suspicions, 1);
  }

  /** Builds failure votes from pairs of node numbers: the suspected node, then the node that votes against it. */
  private static SortedMap<NodeId, SortedSet<NodeId>> suspicions(int... pairs) {
    SortedMap<NodeId, SortedSet<NodeId>> suspicions = new TreeMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      suspicions.computeIfAbsent(node(pairs[i]), target -> new TreeSet<>()).add(node(pairs[i + 1]));
    }
    return suspicions;
  }

  private static Collection<NodeId> nodes(int from, int to) {
    return IntStream.range(from, to).mapToObj(ElectorateTest::node).toList();
  }

  private static NodeId node(int number) {
    return NodeId.of("n" + number);
  }
}
