package dev.rollcall.tools.operate;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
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
 * The stored state of a cluster at a position in its journal, from which validation can start. Immutable.
 *
 * @param after the last event included; {@link Versionstamp#NONE} if there is none
 * @param latestIncarnation the highest incarnation issued so far; 0 to derive it from the changes
 * @param changes the changes that recreate this state in an empty store
 */
public record JournalSnapshot(Versionstamp after, long latestIncarnation, List<Change> changes) {
  /** A cluster that no node has joined yet. */
  public static final JournalSnapshot EMPTY = new JournalSnapshot(Versionstamp.NONE, 0, List.of());

  public JournalSnapshot {
    changes = List.copyOf(changes);
  }

  /**
   * Reads the current state of a cluster in one transaction.
   *
   * @throws dev.rollcall.DamagedValueException if a value cannot be decoded
   * @throws dev.rollcall.store.StoreUnavailableException if the store is unavailable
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
    Kinds.journaled().forEach(kind -> changes.addAll(kind.snapshot(registry)));
    return changes;
  }

  private static List<Change> changes(Placements placements) {
    List<Change> changes = new ArrayList<>();
    if (placements.epochFloor() > 0) {
      // Encode the epoch floor (the upper bound on deleted actors' epochs) as the deletion of a dummy actor, because
      // only a deletion can raise it.
      changes.add(new Change.OfForgotten(ActorId.of("forgotten"), placements.epochFloor()));
    }
    Set<ActorId> arriving = new HashSet<>();
    placements.loads().keySet().forEach(host -> arriving.addAll(placements.arrivals(host, null, Integer.MAX_VALUE)));
    placements.all().forEach(
        (actor, placement) -> changes.add(new Change.OfPlacement(actor, placement, arriving.contains(actor))));
    return changes;
  }
}
