package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Transaction;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A batch of actors to hand over, with the node loads needed to choose their new hosts. The batch is read in one
 * conflict-free transaction. Immutable.
 *
 * @param candidates the actors, in order
 * @param loads the known loads of the other eligible hosts
 */
public record HandoverBatch(List<MigrationCandidate> candidates, SortedMap<NodeId, NodeLoad> loads) {
  public HandoverBatch {
    candidates = List.copyOf(candidates);
    loads = Collections.unmodifiableSortedMap(new TreeMap<>(loads));
  }

  /**
   * @param after read only actors after this one; null for all
   * @param silent nodes to exclude because they may be dead
   * @param damage called for each damaged key, which is skipped
   */
  public static HandoverBatch read(
      NodeContext context, ActorHost host, @Nullable ActorId after, Set<NodeId> silent,
      Consumer<DamagedValueException> damage) {
    return read(context, host, placements -> placements.placedAt(host, after, MigrationQueue.BATCH), silent, damage);
  }

  /** Like {@link #read}, but for the given actors, which must be sorted. */
  public static HandoverBatch of(
      NodeContext context, ActorHost host, List<ActorId> actors, Set<NodeId> silent,
      Consumer<DamagedValueException> damage) {
    return read(context, host, placements -> actors, silent, damage);
  }

  private static HandoverBatch read(
      NodeContext context, ActorHost host, Function<Placements, List<ActorId>> actors, Set<NodeId> silent,
      Consumer<DamagedValueException> damage) {
    try (Transaction transaction = context.begin()) {
      Placements placements = new Placements(transaction.snapshot(), context.keys(), damage);
      List<MigrationCandidate> candidates = actors.apply(placements).stream()
          .map(actor -> new MigrationCandidate(actor, host)).toList();
      if (candidates.isEmpty()) {
        return new HandoverBatch(candidates, Collections.emptySortedMap());
      }
      transaction.prefetch(reads -> DueActors.declareLoads(context.keys(), reads));
      Registry registry = new Registry(transaction.snapshot(), context.keys(), damage);
      SortedMap<NodeId, NodeLoad> loads = DueActors.loads(registry, placements.loads());
      loads.remove(host.node());
      loads.keySet().removeAll(silent);
      return new HandoverBatch(candidates, loads);
    }
  }

  /** Returns the last actor of the batch, which must not be empty. */
  public ActorId last() {
    return candidates.get(candidates.size() - 1).actor();
  }

  /** Returns the placement strategy's moves, but only those to eligible hosts. */
  public Map<ActorId, NodeId> moves(Map<ActorId, NodeId> chosen) {
    return DueActors.moves(candidates, loads, chosen);
  }
}
