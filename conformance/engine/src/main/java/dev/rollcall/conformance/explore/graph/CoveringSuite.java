package dev.rollcall.conformance.explore.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * A set of walks that start in initial states and together cover every edge of a graph. Immutable and deterministic.
 *
 * <p>The search is greedy: a walk takes an uncovered edge, and prefers one that leads to more uncovered edges. At a
 * dead end, it takes a shortest path to the nearest uncovered edge, unless a new walk gets there sooner. The result is
 * not optimal, as that would require solving the directed rural postman problem. {@link #minSteps} gives a lower bound.
 */
public final class CoveringSuite {
  private final TransitionGraph graph;
  private final List<Walk> walks;

  /**
   * The limits of the search for walks.
   *
   * @param maxWalkLength the maximum steps in a walk, exceeded only if the shortest path to an edge is longer
   * @param maxDetour the maximum number of consecutive covered edges taken to reach an uncovered one
   * @param maxVisited the maximum number of states searched for one detour, which bounds the running time
   */
  public record Options(int maxWalkLength, int maxDetour, int maxVisited) {
    /** With these limits, traces are short enough to read, and covering about 500,000 edges takes seconds. */
    public static final Options DEFAULT = new Options(500, 12, 400);

    public Options {
      if (maxWalkLength < 1 || maxDetour < 0 || maxVisited < 1) {
        throw new IllegalArgumentException("a walk needs at least one step and one state");
      }
    }
  }

  private CoveringSuite(TransitionGraph graph, List<Walk> walks) {
    this.graph = graph;
    this.walks = Collections.unmodifiableList(walks);
  }

  public static CoveringSuite of(TransitionGraph graph, Options options) {
    return new CoveringSuite(graph, new Search(graph, options).run());
  }

  public TransitionGraph graph() {
    return graph;
  }

  /** Returns the walks. The list is empty only if the graph has no edges. */
  public List<Walk> walks() {
    return walks;
  }

  public long steps() {
    return walks.stream().mapToLong(Walk::length).sum();
  }

  /**
   * Returns a lower bound on the number of steps needed to cover every edge. Each state must be entered at least once
   * per incoming edge. A non-initial state must also be entered at least once per outgoing edge.
   */
  public long minSteps() {
    int[] arrivals = new int[graph.states()];
    for (int edge = 0; edge < graph.edges(); edge++) {
      arrivals[graph.target(edge)]++;
    }
    boolean[] initial = new boolean[graph.states()];
    for (int state : graph.initial()) {
      initial[state] = true;
    }
    long least = 0;
    for (int state = 0; state < arrivals.length; state++) {
      int departures = initial[state] ? 0 : graph.outDegree(state);
      least += Math.max(arrivals[state], departures);
    }
    return least;
  }

  @Override
  public String toString() {
    double stepsPerEdge = graph.edges() == 0 ? 1 : (double) steps() / graph.edges();
    return String.format(Locale.ROOT, "%s, %s for %s (%.2f steps an edge; at least %s needed)",
        count(walks.size(), "walk"), count(steps(), "step"), count(graph.edges(), "edge"), stepsPerEdge,
        count(minSteps(), "step"));
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** A sequence of consecutive edges that starts at an initial state. Immutable. */
  public static final class Walk {
    private final int start;
    private final int[] edges;

    Walk(int start, int[] edges) {
      this.start = start;
      this.edges = edges;
    }

    public int start() {
      return start;
    }

    /** Returns the number of steps, which is at least 1. */
    public int length() {
      return edges.length;
    }

    /** Returns the edge taken at a zero-based step. */
    public int edge(int step) {
      return edges[step];
    }
  }

  /** The greedy search for a suite. Used once, by one thread. */
  private static final class Search {
    /** The maximum number of candidates for a walk's next edge. Limits the time spent in states with many edges. */
    private static final int MAX_COMPARED = 16;

    private final TransitionGraph graph;
    private final Options options;
    private final PathSearch fromStart;
    private final PathSearch nearby;

    /** The edges grouped by source state. The first {@code open[state]} edges of each group are uncovered. */
    private final int[] edges;

    private final int[] positionOf;
    private final int[] open;

    /** All states, sorted by their distance from an initial state. */
    private final int[] order;

    /** A cursor into {@link #order}. The states before the cursor have no uncovered edges left. */
    private int nearestOpen;

    private int[] walk = new int[64];
    private int length;

    Search(TransitionGraph graph, Options options) {
      this.graph = graph;
      this.options = options;
      this.fromStart = PathSearch.fromStart(graph);
      this.nearby = new PathSearch(graph, options.maxVisited());
      this.order = fromStart.order();
      edges = new int[graph.edges()];
      Arrays.setAll(edges, edge -> edge);
      positionOf = edges.clone();
      open = new int[graph.states()];
      Arrays.setAll(open, graph::outDegree);
    }

    List<Walk> run() {
      List<Walk> walks = new ArrayList<>();
      while (advanceToNearestOpen()) {
        int start = order[nearestOpen];
        length = 0;
        takeAll(fromStart.pathTo(start));
        extendFrom(start);
        walks.add(new Walk(graph.source(walk[0]), Arrays.copyOf(walk, length)));
      }
      return walks;
    }

    private boolean advanceToNearestOpen() {
      while (nearestOpen < order.length && open[order[nearestOpen]] == 0) {
        nearestOpen++;
      }
      return nearestOpen < order.length;
    }

    private void extendFrom(int start) {
      int state = start;
      boolean going = true;
      while (going) {
        if (open[state] > 0) {
          int edge = bestOpenEdge(state);
          take(edge);
          state = graph.target(edge);
          going = length < options.maxWalkLength();
        } else {
          int reached = detour(state);
          going = reached >= 0;
          state = reached;
        }
      }
    }

    private int bestOpenEdge(int state) {
      int first = graph.firstEdge(state);
      int best = edges[first];
      int maxOnward = -1;
      for (int i = first; i < first + Math.min(open[state], MAX_COMPARED); i++) {
        int target = graph.target(edges[i]);
        // Count the uncovered edges that could follow this one. A self-loop must not count itself.
        int onward = target == state ? open[state] - 1 : open[target];
        if (onward > maxOnward) {
          maxOnward = onward;
          best = edges[i];
        }
      }
      return best;
    }

    private void take(int edge) {
      if (length == walk.length) {
        walk = Arrays.copyOf(walk, 2 * length);
      }
      walk[length++] = edge;
      int state = graph.source(edge);
      int lastOpen = graph.firstEdge(state) + open[state] - 1;
      int position = positionOf[edge];
      if (position <= lastOpen) {
        int other = edges[lastOpen];
        edges[position] = other;
        positionOf[other] = position;
        edges[lastOpen] = edge;
        positionOf[edge] = lastOpen;
        open[state]--;
      }
    }

    /** Walks to the nearest state with an uncovered edge and returns it, or returns -1 if it is too far away. */
    private int detour(int from) {
      if (!advanceToNearestOpen()) {
        return -1;
      }
      int anotherWalk = Math.max(fromStart.distance(order[nearestOpen]), 1);
      int room = options.maxWalkLength() - length - 1;
      int reached = nearby.find(
          new int[] {from}, Math.min(Math.min(options.maxDetour(), room), anotherWalk), state -> open[state] > 0);
      if (reached >= 0) {
        takeAll(nearby.pathTo(reached));
      }
      return reached;
    }

    private void takeAll(int[] path) {
      for (int edge : path) {
        take(edge);
      }
    }
  }
}
