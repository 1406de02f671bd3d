package dev.rollcall.tools.journal;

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
import dev.rollcall.tools.membership.SharedStore;
import dev.rollcall.tools.migration.MigrationFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The journals that production leaves when it follows committed traces. */
final class TraceJournals {
  static final Journal JOURNAL = Journal.keeping(Duration.ofDays(900));

  private TraceJournals() {}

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

  /** Returns the journal of production with actors or elections, along one of their traces. */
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

  /** What a replayed system has written. */
  static List<JournalEvent> in(SharedStore store) {
    List<JournalEvent> events = new ArrayList<>();
    new JournalReader(store.store(), new Keys("replay"))
        .read(Versionstamp.NONE, Long.MAX_VALUE, entry -> events.add(entry.event()));
    return events;
  }
}
