package dev.rollcall.migration;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.NodeLoad;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Reads;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.Transaction;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A batch of actors that should be running, with the node loads needed to place the unhosted ones. The batch is read in
 * one conflict-free transaction. Immutable.
 *
 * @param placements the actors' placements, except damaged ones
 * @param candidates the actors that have no host, in order
 * @param loads the known loads of the eligible hosts; empty if no actor needs a host
 */
public record PlacementBatch(
    SortedMap<ActorId, PlacementRecord> placements, List<MigrationCandidate> candidates,
    SortedMap<NodeId, NodeLoad> loads) {
  public PlacementBatch {
    placements = Collections.unmodifiableSortedMap(new TreeMap<>(placements));
    candidates = List.copyOf(candidates);
    loads = Collections.unmodifiableSortedMap(new TreeMap<>(loads));
  }

  /** @param damage called for each damaged key, which is skipped */
  public static PlacementBatch read(
      NodeContext context, ProcessState process, SortedSet<ActorId> actors, Consumer<DamagedValueException> damage) {
    try (Transaction transaction = context.begin()) {
      Placements placements = new Placements(transaction.snapshot(), context.keys(), damage);
      Registry registry = new Registry(transaction.snapshot(), context.keys(), damage);
      Consumer<ReadSet> forChoice = reads -> {
        DueActors.declareLoads(context.keys(), reads);
        Reads.failureVotes(reads, context.keys(), process);
      };
      if (Reads.isSmallCluster(process)) {
        transaction.prefetch(
            forChoice.andThen(reads -> actors.forEach(actor -> reads.key(context.keys().actors().placement(actor)))));
      }
      placements.read(actors);
      SortedMap<ActorId, PlacementRecord> found = new TreeMap<>();
      for (ActorId actor : actors) {
        try {
          found.put(actor, placements.placement(actor));
        } catch (DamagedValueException e) {
          damage.accept(e);
        }
      }
      ActorHost nowhere = new ActorHost(context.self(), ActorHost.RELEASED);
      List<MigrationCandidate> candidates = found.entrySet().stream().filter(entry -> entry.getValue().isVacant())
          .map(entry -> new MigrationCandidate(entry.getKey(), nowhere)).toList();
      SortedMap<NodeId, NodeLoad> loads = new TreeMap<>();
      if (!candidates.isEmpty()) {
        transaction.prefetch(forChoice);
        loads.putAll(DueActors.loads(registry, placements.loads()));
        // Exclude suspected nodes, which may be dead.
        loads.keySet().removeIf(node -> !registry.voters(node).isEmpty());
      }
      return new PlacementBatch(found, candidates, loads);
    }
  }

  /** Returns the placement strategy's assignments, but only those to eligible hosts. */
  public Map<ActorId, NodeId> targets(Map<ActorId, NodeId> chosen) {
    return DueActors.moves(candidates, loads, chosen);
  }
}
