package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Helpers for reading and replaying a cluster's journal. */
final class TestJournal {
  private TestJournal() {}

  static List<JournalEvent> events(SteppedCluster cluster) {
    List<JournalEntry> entries = new ArrayList<>();
    new JournalReader(cluster.store, cluster.keys).read(Versionstamp.NONE, Long.MAX_VALUE, entries::add);
    return entries.stream().map(JournalEntry::event).toList();
  }

  /** Returns the number of journal entries, including undecodable ones. */
  static int size(SteppedCluster cluster) {
    return cluster.contents().getRange(cluster.keys.journalRange()).size();
  }

  /** Replays the events on an empty store and returns its contents. */
  static Map<Bytes, Bytes> rebuilt(List<JournalEvent> events, Keys keys) {
    MemoryStore store = new MemoryStore();
    for (JournalEvent event : events) {
      StoreFixture.commit(store, transaction -> {
        WritableRegistry registry = Registry.writable(transaction, keys);
        event.changes().forEach(change -> apply(change, registry));
      });
    }
    return contents(store.snapshot(), keys);
  }

  /**
   * Returns the entries that a journal replay can rebuild. Omits the journal itself, commit receipts, the format
   * version and the incarnation counter.
   */
  static Map<Bytes, Bytes> contents(MemorySnapshot snapshot, Keys keys) {
    Map<Bytes, Bytes> contents = new TreeMap<>();
    snapshot.forEach(entry -> contents.put(entry.key(), entry.value()));
    contents.keySet().removeIf(key -> keys.journalRange().contains(key) || key.equals(keys.incarnation())
        || key.equals(keys.format())
        || key.toString().contains("receipts"));
    return contents;
  }

  private static void apply(Change change, WritableRegistry registry) {
    switch (change) {
      case Change.OfRecord of -> registry.putRecord(of.node(), of.record().orElse(null));
      case Change.OfHeartbeat of ->
          of.heartbeat().ifPresentOrElse(h -> registry.putHeartbeat(of.node(), h), () -> registry.withdraw(of.node()));
      case Change.OfSuspicion of -> registry.putSuspicion(of.target(), of.voter(), of.suspicion());
      case Change.OfView of -> {
        registry.installView();
        assertThat(registry.viewNumber()).isEqualTo(of.number());
      }
      case Change.OfPrimary of -> registry.putPrimary(of.primary());
      case Change.OfEntry<?> of -> write(of, registry);
      default -> throw new AssertionError("no action of the membership makes " + change);
    }
  }

  private static <V> void write(Change.OfEntry<V> change, WritableRegistry registry) {
    NodeId[] nodes = change.nodes().toArray(NodeId[]::new);
    change.value().ifPresentOrElse(
        value -> change.kind().put(registry, value, nodes), () -> change.kind().clear(registry, nodes));
  }
}
