package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.store.ReadSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An {@link Attempt} of an actor action, which also has access to placements. Not thread-safe. */
public final class ActorAttempt extends Attempt {
  private final SortedMap<ActorId, NodeId> targets;
  private final long epoch;
  private @Nullable WritablePlacements placements;

  /**
   * @param targets maps each actor of the action to its target node
   * @param epoch for a single-actor action, the epoch in which this process runs or ran the actor; 0 if irrelevant
   * @throws IllegalArgumentException if there are no actors, or too many for one transaction
   */
  ActorAttempt(NodeContext context, ProcessState process, Map<ActorId, NodeId> targets, long epoch) {
    super(context, process, null);
    if (targets.isEmpty() || targets.size() > MigrateActors.MAX_ACTORS) {
      throw new IllegalArgumentException(
          "one transaction takes 1 to " + MigrateActors.MAX_ACTORS + " actors, not " + targets.size());
    }
    this.targets = new TreeMap<>(targets);
    this.epoch = epoch;
  }

  /** Binds this attempt to the membership state and the placements of one transaction. */
  void bind(WritableRegistry registry, WritablePlacements ofStep) {
    bind(registry);
    placements = ofStep;
  }

  @Override
  protected boolean hasWrites() {
    return !changes().isEmpty();
  }

  @Override
  protected List<Change> changes() {
    return placements().changes();
  }

  public WritablePlacements placements() {
    return Objects.requireNonNull(placements, "the transaction has not begun");
  }

  public Set<ActorId> actors() {
    return targets.keySet();
  }

  /** Returns the actor of a single-actor action. */
  public ActorId actor() {
    return targets.firstKey();
  }

  public PlacementRecord placement() {
    return placements().placement(actor());
  }

  public long epoch() {
    return epoch;
  }

  public Map<ActorId, NodeId> targets() {
    return targets;
  }

  /** Lists the keys to prefetch: the target nodes' records, and the load counters that {@link Limits} checks. */
  void declareTargets(ReadSet reads) {
    for (NodeId node : targets.values()) {
      reads.key(context().keys().node(node));
      reads.key(context().keys().actors().host(new ActorHost(node, process().view().incarnation(node))));
    }
  }

  boolean areTargetsActive() {
    return targets.values().stream().allMatch(node -> registry().state(node) == NodeState.ACTIVE);
  }

  /** Places each actor on its target node, which is notified through {@link Arrivals}. */
  void move() {
    targets.forEach((actor, node) -> placements().move(actor,
        new ActorHost(node, registry().existingRecord(node).incarnation())));
  }

  /** Returns the process that performs the action. */
  public ActorHost host() {
    return new ActorHost(self(), process().incarnation());
  }

  /** Returns the current placements of the actors, including the effect of this action. */
  SortedMap<ActorId, PlacementRecord> placed() {
    SortedMap<ActorId, PlacementRecord> placed = new TreeMap<>();
    actors().forEach(actor -> placed.put(actor, placements().placement(actor)));
    return placed;
  }
}
