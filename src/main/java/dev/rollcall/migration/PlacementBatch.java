package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The input of a placement strategy, as read by a {@link PlacementView}. Immutable.
 *
 * @param candidates the actors that need a host, in order
 * @param loads the loads of the eligible hosts
 */
public record PlacementBatch(List<MigrationCandidate> candidates, SortedMap<NodeId, NodeLoad> loads) {
  public static final PlacementBatch EMPTY = new PlacementBatch(List.of(), new TreeMap<>());

  public PlacementBatch {
    candidates = List.copyOf(candidates);
    loads = Collections.unmodifiableSortedMap(new TreeMap<>(loads));
  }

  /** Returns this batch as if the node had that many fewer actors. */
  public PlacementBatch withFewerAt(NodeId node, int fewer) {
    SortedMap<NodeId, NodeLoad> lower = new TreeMap<>(loads);
    lower.computeIfPresent(node, (_, load) -> new NodeLoad(node, Math.max(0, load.actors() - fewer), load.tags()));
    return new PlacementBatch(candidates, lower);
  }

  public List<ActorId> actors() {
    return candidates.stream().map(MigrationCandidate::actor).toList();
  }
}
