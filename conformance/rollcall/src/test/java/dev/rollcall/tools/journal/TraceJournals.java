package dev.rollcall.tools.journal;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.tools.CommittedTraces;
import dev.rollcall.tools.harness.SharedStore;
import dev.rollcall.tools.migration.MigrationFactory;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Produces journals by replaying committed traces on the implementation. */
final class TraceJournals {
  static final Journal JOURNAL = Journal.keeping(Duration.ofDays(900));

  private TraceJournals() {}

  /** Returns the TLA+ predicate with which the validation of a journal starts from an empty store. */
  static String nothingStored(String... nodes) {
    List<NodeId> ids = Stream.of(nodes).map(NodeId::of).toList();
    return JournalSpec.predicate(new JournalSteps(ids, JournalSnapshot.EMPTY).variables());
  }

  static List<Trace> traces(String system) {
    return CommittedTraces.of(system).stream().map(TraceJournals::read).toList();
  }

  private static Trace read(Path file) {
    try {
      return ItfReader.readAll(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replays a trace of actors or elections, and returns the resulting journal. */
  static List<JournalEvent> of(ActorActions actions, Trace trace) {
    SharedStore store = SharedStore.embedded();
    try (ExplorableSystem system = new MigrationFactory(actions, JOURNAL)
        .starting(trace.header(), trace.states().get(0)).apply(store)) {
      for (TraceState state : trace.states().subList(1, trace.states().size())) {
        system.perform(state.action(), state.params());
      }
    }
    return in(store);
  }

  /** Reads all journal events from the store of a replay. */
  static List<JournalEvent> in(SharedStore store) {
    List<JournalEvent> events = new ArrayList<>();
    new JournalReader(store.store(), new Keys("replay"))
        .read(Versionstamp.NONE, Long.MAX_VALUE, entry -> events.add(entry.event()));
    return events;
  }
}
