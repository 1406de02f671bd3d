package dev.rollcall.runtime.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ElectionTurnsTest {
  @ParameterizedTest
  @ValueSource(strings = {"n", "orders-", "10.0.0."})
  void when_names_differ_in_their_last_characters_then_each_node_is_first_for_its_share(String prefix) {
    List<NodeId> nodes = IntStream.range(1, 6).mapToObj(i -> NodeId.of(prefix + i)).toList();
    Map<NodeId, Long> first = IntStream.range(0, 5_000).mapToObj(i -> ActorId.of("job-" + i))
        .map(job -> nodes.stream().min(Comparator.comparingInt(node -> ElectionTurns.order(job, node))).orElseThrow())
        .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
    assertThat(first.values()).hasSize(5).allSatisfy(count -> assertThat(count).isBetween(900L, 1_100L));
  }
}
