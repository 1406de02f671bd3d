package dev.rollcall.conformance.explore.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.graph.TransitionGraph.TransitionGraphBuilder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TransitionGraphBuilderTest {

  @Test
  void duplicate_edges_are_merged_only_if_their_labels_are_equal() {
    TransitionGraph graph =
        new TransitionGraphBuilder()
            .initial(5)
            .initial(5)
            .edge(5, -3, "B")
            .edge(5, -3, "A")
            .edge(5, -3, "B")
            .edge(-3, 5, "B")
            .build();
    assertThat(graph.states()).isEqualTo(2);
    assertThat(graph.edges()).isEqualTo(3);
    assertThat(graph.initial()).containsExactly(1);
    assertThat(graph.key(0)).isEqualTo(-3);
    assertThat(graph.outDegree(1)).isEqualTo(2);
    assertThat(graph.label(graph.firstEdge(1))).isEqualTo("A");
    assertThat(graph.target(graph.firstEdge(1))).isZero();
  }

  @Test
  void an_unreachable_edge_is_an_error() {
    var builder = new TransitionGraphBuilder().initial(1).edge(1, 2, "Go").edge(3, 1, "Lost");
    assertThatThrownBy(builder::build)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("the edge Lost from state 3 to state 1");
  }

  @Test
  void a_graph_without_an_initial_state_is_an_error() {
    assertThatThrownBy(new TransitionGraphBuilder().edge(1, 2, "Go")::build)
        .hasMessageContaining("no initial state");
  }

  @Test
  void edges_can_be_added_concurrently() {
    TransitionGraphBuilder builder = new TransitionGraphBuilder().initial(0);
    IntStream.range(0, 20_000).parallel().forEach(i -> builder.edge(i, i + 1, "L" + i % 3));
    TransitionGraph graph = builder.build();
    assertThat(graph.edges()).isEqualTo(20_000);
    assertThat(graph.label(graph.firstEdge(4))).isEqualTo("L1");
  }
}
