package dev.rollcall.tools.membership;

import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.schema.EntryKind;
import dev.rollcall.protocol.schema.PrimaryRecord;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The data from which {@link Projection} computes the stored variables. Exploration reads it from the store, and
 * journal validation rebuilds it from events.
 */
public interface StoredState {
  NodeState state(NodeId node);

  long viewNumber();

  PrimaryRecord primary();

  /** Returns the nodes whose failure vote against the target counts. */
  Set<NodeId> voters(NodeId target);

  /** Returns the value of an entry, whose kind must be journaled. */
  <V> Optional<V> get(EntryKind<V> kind, NodeId... key);

  /** Returns a TLA+ function whose domain is all nodes. */
  Value byNode(Function<NodeId, Value> value);

  /** Returns the TLA+ set of the nodes that meet the condition. */
  Value nodesWhere(Predicate<NodeId> condition);
}
