package dev.rollcall.conformance.explore.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An explicit graph of states and labelled transitions, both numbered from 0. The numbering follows the state keys and
 * the labels, so it does not depend on the order of discovery. Every state is reachable. Immutable.
 */
public final class TransitionGraph {
  private final long[] keys;
  private final int[] initial;
  /** The index of each state's first outgoing edge, followed by the total number of edges. */
  private final int[] firstEdge;
  private final int[] source;
  private final int[] target;
  private final String[] labels;

  private TransitionGraph(long[] keys, int[] initial, int[] firstEdge, int[] target, String[] labels) {
    this.keys = keys;
    this.initial = initial;
    this.firstEdge = firstEdge;
    this.target = target;
    this.labels = labels;
    this.source = new int[target.length];
    for (int state = 0; state < keys.length; state++) {
      Arrays.fill(source, firstEdge[state], firstEdge[state + 1], state);
    }
  }

  public int states() {
    return keys.length;
  }

  public int edges() {
    return target.length;
  }

  /** Returns the key that the builder was given for a state, such as its fingerprint. */
  public long key(int state) {
    return keys[state];
  }

  /** Returns the numbers of the initial states in ascending order. */
  public int[] initial() {
    return initial.clone();
  }

  /** Returns a state's first outgoing edge. Its other outgoing edges follow consecutively. */
  public int firstEdge(int state) {
    return firstEdge[state];
  }

  public int outDegree(int state) {
    return firstEdge[state + 1] - firstEdge[state];
  }

  public int source(int edge) {
    return source[edge];
  }

  public int target(int edge) {
    return target[edge];
  }

  public String label(int edge) {
    return labels[edge];
  }

  /** Collects a graph during a search. Thread-safe; the order and repetition of additions do not matter. */
  public static final class TransitionGraphBuilder {
    private record Edge(long target, String label) {}

    private final Set<Long> initial = new HashSet<>();
    /** The outgoing edges of each state. A state without any has an empty list. */
    private final Map<Long, List<Edge>> edges = new HashMap<>();

    /** Adds an initial state by its unique key. */
    public synchronized TransitionGraphBuilder initial(long key) {
      initial.add(key);
      edgesFrom(key);
      return this;
    }

    /** Adds a transition between two states by their keys. */
    public synchronized TransitionGraphBuilder edge(long source, long target, String label) {
      edgesFrom(source).add(new Edge(target, label));
      edgesFrom(target);
      return this;
    }

    private List<Edge> edgesFrom(long key) {
      return edges.computeIfAbsent(key, state -> new ArrayList<>());
    }

    /**
     * Builds the graph.
     *
     * @throws IllegalStateException if there is no initial state, or if missing transitions leave an edge unreachable
     */
    public synchronized TransitionGraph build() {
      if (initial.isEmpty()) {
        throw new IllegalStateException("the graph has no initial state: add one before building");
      }
      long[] keys = sorted(edges.keySet());
      int[] firstEdge = new int[keys.length + 1];
      List<Edge> all = new ArrayList<>();
      for (int state = 0; state < keys.length; state++) {
        edges.get(keys[state]).stream().distinct()
            .sorted(Comparator.comparingLong(Edge::target).thenComparing(Edge::label)).forEach(all::add);
        firstEdge[state + 1] = all.size();
      }
      TransitionGraph graph = new TransitionGraph(keys,
          Arrays.stream(sorted(initial)).mapToInt(key -> Arrays.binarySearch(keys, key)).toArray(), firstEdge,
          all.stream().mapToInt(edge -> Arrays.binarySearch(keys, edge.target)).toArray(),
          all.stream().map(Edge::label).toArray(String[]::new));
      checkReachable(graph);
      return graph;
    }

    private static long[] sorted(Set<Long> keys) {
      return keys.stream().mapToLong(Long::longValue).sorted().toArray();
    }

    private static void checkReachable(TransitionGraph graph) {
      PathSearch fromStart = PathSearch.fromStart(graph);
      for (int edge = 0; edge < graph.edges(); edge++) {
        if (!fromStart.isReached(graph.source(edge))) {
          throw new IllegalStateException("no initial state leads to the edge " + graph.label(edge) + " from state "
              + graph.key(graph.source(edge)) + " to state " + graph.key(graph.target(edge))
              + ": transitions are missing");
        }
      }
    }
  }
}
