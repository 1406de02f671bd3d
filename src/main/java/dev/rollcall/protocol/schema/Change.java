package dev.rollcall.protocol.schema;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** One change to a cluster's shared state, as recorded in the journal. Values use their store encoding. Immutable. */
public sealed interface Change {
  /**
   * The new value of an entry of any declared kind. The other changes have formats of their own, which released
   * journals fix.
   *
   * @param nodes the elements of the entry's key
   * @param value empty if the entry was cleared
   */
  record OfEntry<V>(EntryKind<V> kind, List<NodeId> nodes, Optional<V> value) implements Change {
    /** @throws IllegalArgumentException if the nodes are not a key of this kind */
    public OfEntry {
      nodes = List.copyOf(nodes);
      kind.requireKey(nodes);
    }

    /** Returns the value as it is stored. */
    public Optional<Bytes> encoded() {
      return value.map(kind::encode);
    }

    /** Returns the key within its cluster, such as {@code evictions/n1}. */
    public String path() {
      return kind.name() + nodes.stream().map(node -> "/" + node.value()).collect(Collectors.joining());
    }
  }

  /**
   * The new record of a node. TLA+: {@code registry}; the record's incarnation corresponds to {@code owner}.
   *
   * @param record empty if the record was deleted, which puts the node in the Left state
   */
  record OfRecord(NodeId node, Optional<NodeRecord> record) implements Change {}

  /**
   * The new heartbeat of a node. TLA+: {@code Renew} and {@code Withdraw}.
   *
   * @param heartbeat empty if the heartbeat was deleted, along with all failure votes against the node
   */
  record OfHeartbeat(NodeId node, Optional<Heartbeat> heartbeat) implements Change {}

  /** A voter's suspicion of a target, which replaces an earlier one. TLA+: {@code suspicions}. */
  @SuppressWarnings("InvalidParam") // The name of the variable in the specification.
  record OfSuspicion(NodeId target, NodeId voter, Suspicion suspicion) implements Change {}

  /** The number of the new membership view. Its members follow from the node records. TLA+: {@code viewNumber}. */
  record OfView(long number) implements Change {}

  /** The new primary record. TLA+: {@code term} and {@code primary}. */
  record OfPrimary(PrimaryRecord primary) implements Change {}

  /**
   * The new placement of an actor. TLA+: {@code host} and {@code epoch}.
   *
   * @param arriving whether the host has not activated the actor yet
   */
  record OfPlacement(ActorId actor, PlacementRecord placement, boolean arriving) implements Change {}

  /**
   * The deletion of an unhosted actor's placement. TLA+: {@code epoch} and {@code floor}.
   *
   * @param epochFloor the new upper bound on the epochs of deleted placements
   */
  record OfForgotten(ActorId actor, long epochFloor) implements Change {}

  /**
   * A change to an election. Elections are stored like actors, but in a separate namespace.
   *
   * @param change an {@link OfPlacement} or {@link OfForgotten}, with the election in place of the actor
   */
  record OfElection(Change change) implements Change {
    /** @throws IllegalArgumentException if the change is neither an {@link OfPlacement} nor an {@link OfForgotten} */
    public OfElection {
      if (!(change instanceof OfPlacement || change instanceof OfForgotten)) {
        throw new IllegalArgumentException("an election has a placement or is forgotten, but this is " + change);
      }
    }
  }
}
