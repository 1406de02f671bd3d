package dev.rollcall.tools.operate;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.Versionstamp;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The content of a cluster's store after an event of its journal: a journal can be read on from there. Immutable.
 *
 * @param after the event; {@link Versionstamp#NONE} for what the store holds before the first
 * @param latestIncarnation the highest that any process had so far; 0 for that of the changes
 * @param changes what makes an empty store one that holds this
 */
public record JournalSnapshot(Versionstamp after, long latestIncarnation, List<Change> changes) {
  /** A cluster that no node has joined yet. */
  public static final JournalSnapshot EMPTY = new JournalSnapshot(Versionstamp.NONE, 0, List.of());

  public JournalSnapshot {
    changes = List.copyOf(changes);
  }

  /**
   * Reads what the store holds now, in one transaction.
   *
   * @throws dev.rollcall.DamagedValueException if a value cannot be read
   * @throws dev.rollcall.store.StoreUnavailableException if the store cannot be reached
   */
  public static JournalSnapshot read(Store store, Keys keys) {
    try (Transaction transaction = store.begin()) {
      List<KeyValue> latest = transaction.snapshot().getRange(keys.journalRange(), 1, true);
      Versionstamp after = latest.isEmpty() ? Versionstamp.NONE : JournalEntry.of(keys, latest.get(0)).versionstamp();
      Registry registry = new Registry(transaction.snapshot(), keys);
      List<Change> changes = changes(registry);
      changes.addAll(changes(new Placements(transaction.snapshot(), keys)));
      changes(new Placements(transaction.snapshot(), keys.elections()))
          .forEach(change -> changes.add(new Change.OfElection(change)));
      return new JournalSnapshot(after, registry.incarnation(), changes);
    }
  }

  private static List<Change> changes(Registry registry) {
    List<Change> changes = new ArrayList<>();
    registry.records().forEach((node, record) -> changes.add(new Change.OfRecord(node, Optional.of(record))));
    registry.heartbeats().forEach((node, beat) -> changes.add(new Change.OfHeartbeat(node, Optional.of(beat))));
    registry.suspicions().forEach((target, votes) -> votes.forEach(
        (voter, suspicion) -> changes.add(new Change.OfSuspicion(target, voter, suspicion))));
    if (registry.viewNumber() > 0) {
      changes.add(new Change.OfView(registry.viewNumber()));
    }
    if (registry.primary().term() > 0) {
      changes.add(new Change.OfPrimary(registry.primary()));
    }
    return changes;
  }

  private static List<Change> changes(Placements placements) {
    List<Change> changes = new ArrayList<>();
    if (placements.epochFloor() > 0) {
      // The floor is that of an actor that was forgotten; which one makes no difference.
      changes.add(new Change.OfForgotten(ActorId.of("forgotten"), placements.epochFloor()));
    }
    Set<ActorId> arriving = new HashSet<>();
    placements.loads().keySet().forEach(host -> arriving.addAll(placements.arrivals(host, null, Integer.MAX_VALUE)));
    placements.all().forEach(
        (actor, placement) -> changes.add(new Change.OfPlacement(actor, placement, arriving.contains(actor))));
    return changes;
  }
}
