package dev.rollcall;

import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A sorted set of nodes, stored in one array. It uses 4 bytes per node, or 12 with incarnations; a tree would use 40.
 * Size matters because each member keeps the whole view: with 10,000 members, this set takes most of a member's memory.
 * Immutable; subsets share the array.
 */
final class NodeSet extends AbstractSet<NodeId> implements SortedSet<NodeId> {
  static final NodeSet EMPTY = new NodeSet(new NodeId[0], 0, 0, new long[0]);

  private final NodeId[] nodes;
  private final int from;
  private final int to;
  /** The incarnation of each node, or null if they are unknown. Incarnations do not affect equality. */
  private final long @Nullable [] incarnations;

  private NodeSet(NodeId[] nodes, int from, int to) {
    this(nodes, from, to, null);
  }

  private NodeSet(NodeId[] nodes, int from, int to, long @Nullable [] incarnations) {
    this.nodes = nodes;
    this.from = from;
    this.to = to;
    this.incarnations = incarnations;
  }

  /** Returns a set of these nodes. Takes linear time if they are sorted. */
  static NodeSet of(Collection<NodeId> nodes) {
    if (nodes instanceof NodeSet set) {
      return set;
    }
    NodeId[] sorted = nodes.toArray(NodeId[]::new);
    Arrays.sort(sorted);
    int kept = 0;
    for (NodeId node : sorted) {
      if (kept == 0 || !sorted[kept - 1].equals(node)) {
        sorted[kept++] = node;
      }
    }
    return kept == 0 ? EMPTY : new NodeSet(kept == sorted.length ? sorted : Arrays.copyOf(sorted, kept), 0, kept);
  }

  /** Returns a set that stores these nodes with their incarnations. */
  static NodeSet of(Collection<NodeId> nodes, ToLongFunction<NodeId> incarnation) {
    NodeSet set = of(nodes);
    long[] incarnations = new long[set.to];
    for (int i = set.from; i < set.to; i++) {
      incarnations[i] = incarnation.applyAsLong(set.nodes[i]);
    }
    return new NodeSet(set.nodes, set.from, set.to, incarnations);
  }

  /** Returns the incarnation of the node; 0 if it is not in the set, or if the incarnations are not known. */
  long incarnation(NodeId node) {
    int found = incarnations == null ? -1 : Arrays.binarySearch(nodes, from, to, node);
    return found < 0 || incarnations == null ? 0 : incarnations[found];
  }

  /**
   * Returns a copy with nodes added, replaced or removed. Takes linear time.
   *
   * @param changed the new incarnation of each changed node, or 0 to remove it
   */
  NodeSet with(SortedMap<NodeId, Long> changed) {
    Builder next = new Builder(size() + changed.size());
    int at = from;
    for (Map.Entry<NodeId, Long> change : changed.entrySet()) {
      int place = position(change.getKey());
      next.copy(at, place);
      at = place < to && nodes[place].equals(change.getKey()) ? place + 1 : place;
      if (change.getValue() != 0) {
        next.add(change.getKey(), change.getValue());
      }
    }
    next.copy(at, to);
    return next.build();
  }

  /** Builds a modified copy of this set. */
  private final class Builder {
    private final NodeId[] filled;
    private final long @Nullable [] known;
    private int count;

    Builder(int capacity) {
      this.filled = new NodeId[capacity];
      this.known = incarnations == null ? null : new long[capacity];
    }

    void copy(int begin, int end) {
      System.arraycopy(nodes, begin, filled, count, end - begin);
      if (known != null && incarnations != null) {
        System.arraycopy(incarnations, begin, known, count, end - begin);
      }
      count += end - begin;
    }

    void add(NodeId node, long incarnation) {
      filled[count] = node;
      if (known != null) {
        known[count] = incarnation;
      }
      count++;
    }

    NodeSet build() {
      boolean full = count == filled.length;
      return count == 0 ? EMPTY
          : new NodeSet(full ? filled : Arrays.copyOf(filled, count), 0, count,
              full || known == null ? known : Arrays.copyOf(known, count));
    }
  }

  /** Returns the nodes that are in both sets, but with different incarnations. Takes linear time. */
  NodeSet restartedSince(NodeSet other) {
    if (incarnations == null || other.incarnations == null) {
      return EMPTY;
    }
    List<NodeId> restarted = new ArrayList<>();
    int at = other.from;
    for (int i = from; i < to; i++) {
      while (at < other.to && isBefore(other.nodes[at], nodes[i])) {
        at++;
      }
      if (at < other.to && other.nodes[at].equals(nodes[i]) && other.incarnations[at] != incarnations[i]) {
        restarted.add(nodes[i]);
      }
    }
    return of(restarted);
  }

  /** Returns the nodes of this set that are not in the other. Takes linear time. */
  NodeSet without(NodeSet other) {
    NodeId[] rest = new NodeId[size()];
    int kept = 0;
    int at = other.from;
    for (int i = from; i < to; i++) {
      while (at < other.to && isBefore(other.nodes[at], nodes[i])) {
        at++;
      }
      if (at == other.to || !other.nodes[at].equals(nodes[i])) {
        rest[kept++] = nodes[i];
      }
    }
    return kept == 0 ? EMPTY : new NodeSet(Arrays.copyOf(rest, kept), 0, kept);
  }

  /** Compares by identity first, because equal ids within a process are usually the same object. */
  private static boolean isBefore(NodeId a, NodeId b) {
    return a != b && a.compareTo(b) < 0;
  }

  @Override
  public int size() {
    return to - from;
  }

  @Override
  public boolean contains(Object node) {
    return node instanceof NodeId id && Arrays.binarySearch(nodes, from, to, id) >= 0;
  }

  @Override
  public Iterator<NodeId> iterator() {
    return Collections.unmodifiableList(Arrays.asList(nodes).subList(from, to)).iterator();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other || (other instanceof NodeSet that
        ? Arrays.equals(nodes, from, to, that.nodes, that.from, that.to) : super.equals(other));
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }

  @Override
  public @Nullable Comparator<? super NodeId> comparator() {
    return null;
  }

  @Override
  public SortedSet<NodeId> subSet(NodeId first, NodeId end) {
    if (first.compareTo(end) > 0) {
      throw new IllegalArgumentException("the range from " + first + " to " + end + " ends before it begins");
    }
    return new NodeSet(nodes, position(first), position(end), incarnations);
  }

  @Override
  public SortedSet<NodeId> headSet(NodeId end) {
    return new NodeSet(nodes, from, position(end), incarnations);
  }

  @Override
  public SortedSet<NodeId> tailSet(NodeId first) {
    return new NodeSet(nodes, position(first), to, incarnations);
  }

  /** Returns the index of the node, or the index where it would be inserted. */
  private int position(NodeId node) {
    int found = Arrays.binarySearch(nodes, from, to, node);
    return found >= 0 ? found : -found - 1;
  }

  @Override
  public NodeId first() {
    return at(from);
  }

  @Override
  public NodeId last() {
    return at(to - 1);
  }

  private NodeId at(int position) {
    if (isEmpty()) {
      throw new NoSuchElementException("the set is empty");
    }
    return nodes[position];
  }
}
