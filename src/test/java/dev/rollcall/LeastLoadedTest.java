package dev.rollcall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class LeastLoadedTest {
  private static final ActorHost GONE = new ActorHost(NodeId.of("gone"), 2);

  private static List<MigrationCandidate> candidates(int count) {
    return IntStream.range(0, count).mapToObj(i -> new MigrationCandidate(ActorId.of("a" + i), GONE)).toList();
  }

  private static SortedMap<NodeId, Long> loads(List<Integer> actors) {
    SortedMap<NodeId, Long> loads = new TreeMap<>();
    actors.forEach(count -> loads.put(NodeId.of("n" + loads.size()), (long) count));
    return loads;
  }

  private static SortedMap<NodeId, Long> after(SortedMap<NodeId, Long> loads, Map<ActorId, NodeId> chosen) {
    SortedMap<NodeId, Long> after = new TreeMap<>(loads);
    chosen.values().forEach(node -> after.merge(node, 1L, Long::sum));
    return after;
  }

  @Property
  void actors_are_placed_on_the_least_loaded_nodes_first(
      @ForAll @Size(min = 1, max = 6) List<@IntRange(max = 20) Integer> actors, @ForAll @IntRange(max = 60) int count) {
    SortedMap<NodeId, Long> loads = loads(actors);
    Map<ActorId, NodeId> chosen = new LeastLoaded().choose(candidates(count), loads);
    assertThat(chosen).hasSize(count);
    SortedMap<NodeId, Long> after = after(loads, chosen);
    long least = after.values().stream().mapToLong(Long::longValue).min().orElseThrow();
    assertThat(after).allSatisfy((node, load) -> {
      if (load > loads.get(node)) {
        assertThat(load).isLessThanOrEqualTo(least + 1);
      }
    });
  }

  @Property
  void no_node_is_filled_beyond_its_capacity(
      @ForAll @Size(max = 5) List<@IntRange(max = 10) Integer> actors, @ForAll @IntRange(max = 40) int count,
      @ForAll @IntRange(min = 1, max = 12) int capacity) {
    SortedMap<NodeId, Long> loads = loads(actors);
    long room = loads.values().stream().mapToLong(load -> Math.max(0, capacity - load)).sum();
    Map<ActorId, NodeId> chosen = new LeastLoaded(capacity).choose(candidates(count), loads);
    assertThat(chosen).hasSize((int) Math.min(count, room));
    assertThat(after(loads, chosen)).allSatisfy(
        (node, load) -> assertThat(load).isLessThanOrEqualTo(Math.max(capacity, loads.get(node))));
  }

  @Test
  void an_actor_that_failed_to_start_moves_to_another_node_with_spare_capacity() {
    ActorId a = ActorId.of("a0");
    List<MigrationCandidate> failed =
        List.of(new MigrationCandidate(a, GONE, Set.of(NodeId.of("n0"), NodeId.of("n1"))));
    assertThat(new LeastLoaded().choose(failed, loads(List.of(0, 1, 7, 6)))).isEqualTo(Map.of(a, NodeId.of("n3")));
    assertThat(new LeastLoaded(5).choose(failed, loads(List.of(0, 1, 5)))).isEqualTo(Map.of(a, NodeId.of("n0")));
    assertThat(new LeastLoaded().choose(failed, loads(List.of(2, 1)))).isEqualTo(Map.of(a, NodeId.of("n1")));
  }

  @Test
  void no_actor_is_placed_if_no_node_is_active() {
    assertThat(new LeastLoaded().choose(candidates(3), new TreeMap<>())).isEmpty();
  }

  @Test
  void a_capacity_of_zero_is_rejected() {
    assertThatThrownBy(() -> new LeastLoaded(0)).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("capacity is 0");
  }

  private static List<Long> counts(LeastLoaded strategy, int actors, String tag, String... values) {
    List<NodeLoad> nodes = IntStream.range(0, values.length)
        .mapToObj(i -> new NodeLoad(NodeId.of("n" + i), 0, Tags.NONE.with(tag, values[i]))).toList();
    Map<ActorId, NodeId> chosen = strategy.chooseAmong(candidates(actors), nodes);
    return nodes.stream().map(node -> chosen.values().stream().filter(node.node()::equals).count()).toList();
  }

  @Test
  void actors_are_distributed_in_proportion_to_the_capacity_tag() {
    LeastLoaded strategy = LeastLoaded.byCapacity("cores");
    assertThat(counts(strategy, 70, "cores", "4", "2", "0.5", "0.5")).containsExactly(40L, 20L, 5L, 5L);
    assertThat(counts(strategy, 80, "cores", "1", "many", "-3", "NaN")).as("1 if it is no positive number")
        .containsExactly(20L, 20L, 20L, 20L);
    assertThat(counts(strategy, 9, "other", "1", "5", "7")).containsExactly(3L, 3L, 3L);
  }

  @Test
  void actors_are_distributed_evenly_across_zones() {
    LeastLoaded strategy = LeastLoaded.acrossZones("zone");
    assertThat(counts(strategy, 36, "zone", "a", "b", "b", "c", "c", "c")).containsExactly(12L, 6L, 6L, 4L, 4L, 4L);
    assertThat(counts(strategy, 9, "other", "a", "b", "b")).containsExactly(3L, 3L, 3L);
  }

  @Test
  void an_actor_stays_on_its_host_if_no_node_has_fewer_actors() {
    ActorHost here = new ActorHost(NodeId.of("n2"), 5);
    Map<ActorId, NodeId> chosen =
        new LeastLoaded().choose(List.of(new MigrationCandidate(ActorId.of("a"), here)), loads(List.of(3, 3, 3)));
    assertThat(chosen).containsOnly(Map.entry(ActorId.of("a"), here.node()));
  }

  @Test
  void a_null_tag_name_is_rejected() {
    assertThatThrownBy(() -> LeastLoaded.byCapacity(null)).isInstanceOf(NullPointerException.class);
    assertThatThrownBy(() -> LeastLoaded.acrossZones(null)).isInstanceOf(NullPointerException.class);
  }
}
