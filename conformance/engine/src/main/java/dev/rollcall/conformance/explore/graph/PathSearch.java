package dev.rollcall.conformance.explore.graph;

import java.util.Arrays;
import java.util.function.IntPredicate;

/** Finds shortest paths by breadth-first search. Each search overwrites the previous result. Not thread-safe. */
final class PathSearch {
  private final TransitionGraph graph;
  /** For each state, the id of the last search that visited it. */
  private final int[] seenIn;
  private final int[] arrivingEdge;
  private final int[] distance;
  private final int[] queue;
  private int search;
  private int end;

  /** Creates a search that expands at most {@code maxVisited} states per call. */
  PathSearch(TransitionGraph graph, int maxVisited) {
    this.graph = graph;
    seenIn = new int[graph.states()];
    arrivingEdge = new int[graph.states()];
    distance = new int[graph.states()];
    queue = new int[Math.min(graph.states(), maxVisited)];
  }

  /** Finds shortest paths from the initial states to all reachable states. */
  static PathSearch fromStart(TransitionGraph graph) {
    PathSearch all = new PathSearch(graph, graph.states());
    all.find(graph.initial(), Integer.MAX_VALUE, state -> false);
    return all;
  }

  /** Returns the nearest goal state, excluding the start states, or -1 if none is within the search limits. */
  int find(int[] starts, int maxDistance, IntPredicate isGoal) {
    search++;
    end = 0;
    for (int start : starts) {
      seenIn[start] = search;
      distance[start] = 0;
      queue[end++] = start;
    }
    for (int head = 0; head < end && distance[queue[head]] < maxDistance; head++) {
      int state = queue[head];
      int edge = graph.firstEdge(state);
      for (int last = edge + graph.outDegree(state); edge < last; edge++) {
        int target = graph.target(edge);
        if (seenIn[target] == search) {
          continue;
        }
        seenIn[target] = search;
        arrivingEdge[target] = edge;
        distance[target] = distance[state] + 1;
        if (isGoal.test(target)) {
          return target;
        }
        if (end < queue.length) {
          queue[end++] = target;
        }
      }
    }
    return -1;
  }

  boolean isReached(int state) {
    return seenIn[state] == search;
  }

  /** Returns the states that the search reached, nearest first. */
  int[] order() {
    return Arrays.copyOf(queue, end);
  }

  int distance(int state) {
    return distance[state];
  }

  /** Returns the edges of a shortest path from a start to the given state. */
  int[] pathTo(int state) {
    int[] path = new int[distance[state]];
    int at = state;
    for (int i = path.length - 1; i >= 0; i--) {
      path[i] = arrivingEdge[at];
      at = graph.source(path[i]);
    }
    return path;
  }
}
