package dev.rollcall.protocol.schema;

import dev.rollcall.NodeId;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A per-transaction cache of one value per node, loaded individually or all at once. Not thread-safe. */
final class NodeValueCache<T> {
  private final ReadOne<T> one;
  private final Supplier<Map<NodeId, T>> readAll;
  /** The individually loaded values. A node maps to null if it has no stored value. */
  private final Map<NodeId, @Nullable T> individual = new TreeMap<>();
  /** The values of all nodes, or null until they are bulk-loaded. Takes precedence over individually read values. */
  private @Nullable Map<NodeId, T> all;

  /** Reads the value of one node from the store; null if it has none. */
  interface ReadOne<T> {
    @Nullable
    T read(NodeId node);
  }

  NodeValueCache(ReadOne<T> one, Supplier<Map<NodeId, T>> readAll) {
    this.one = one;
    this.readAll = readAll;
  }

  /** Returns the node's value; null if it has none. */
  @Nullable
  T get(NodeId node) {
    if (all != null) {
      return all.get(node);
    }
    T value = individual.get(node);
    if (value == null && !individual.containsKey(node)) {
      value = one.read(node);
      individual.put(node, value);
    }
    return value;
  }

  boolean isKnown(NodeId node) {
    return all != null || individual.containsKey(node);
  }

  Map<NodeId, T> all() {
    if (all == null) {
      all = readAll.get();
    }
    return all;
  }

  /** Caches a value that the transaction wrote, or read outside this cache. Null means that the node has no value. */
  void changed(NodeId node, @Nullable T value) {
    if (all == null) {
      individual.put(node, value);
    } else if (value == null) {
      all.remove(node);
    } else {
      all.put(node, value);
    }
  }
}
