package dev.rollcall.conformance.explore.graph;

import dev.rollcall.conformance.explore.graph.TransitionGraph.TransitionGraphBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Generates random graphs in which every state is reachable. */
final class RandomGraphs {
  private RandomGraphs() {}

  private record Edge(long source, long target, String label) {}

  /** Builds the graph for a seed, adding its edges in an order that depends on {@code shuffle}. */
  static TransitionGraph graph(long seed, int states, int extraEdges, long shuffle) {
    Random random = new Random(seed);
    long[] keys = random.longs(states).toArray();
    List<Edge> edges = new ArrayList<>();
    for (int state = 1; state < states; state++) {
      edges.add(new Edge(keys[random.nextInt(state)], keys[state], "Tree"));
    }
    for (int i = 0; i < extraEdges; i++) {
      long source = keys[random.nextInt(states)];
      edges.add(new Edge(source, keys[random.nextInt(states)], "Extra" + random.nextInt(4)));
    }
    Collections.shuffle(edges, new Random(shuffle));
    TransitionGraphBuilder builder = new TransitionGraphBuilder().initial(keys[0]);
    edges.forEach(edge -> builder.edge(edge.source, edge.target, edge.label));
    return builder.build();
  }
}
