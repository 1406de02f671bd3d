package dev.rollcall.tools.stress;

import dev.rollcall.NodeId;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The latest events of each node up to the first violation, for the failure report. Thread-safe. */
final class RecentEvents {
  private static final int MAX_PER_NODE = 500;

  private final long beganNanos = System.nanoTime();
  private final Map<NodeId, Deque<Line>> byNode = new HashMap<>();
  private boolean isFrozen;

  private record Line(long nanos, Object event) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%8d ms  %s", TimeUnit.NANOSECONDS.toMillis(nanos), event);
    }
  }

  synchronized void add(NodeId node, Object event) {
    if (isFrozen) {
      return;
    }
    Deque<Line> lines = byNode.computeIfAbsent(node, _ -> new ArrayDeque<>());
    lines.add(new Line(System.nanoTime() - beganNanos, event));
    if (lines.size() > MAX_PER_NODE) {
      lines.remove();
    }
  }

  synchronized void freeze() {
    isFrozen = true;
  }

  /** Returns the events of the nodes that the text mentions, in order. */
  synchronized String ofNodesIn(String text) {
    List<String> words = List.of(text.split("\\W+"));
    return byNode.entrySet().stream().filter(node -> words.contains(node.getKey().value()))
        .flatMap(node -> node.getValue().stream()).sorted(Comparator.comparingLong(Line::nanos)).map(Line::toString)
        .collect(Collectors.joining("\n"));
  }
}
