package dev.rollcall.tools.journal;

import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.tools.journal.JournalValidator.Result;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts a journal's latest events to a trace for display. The trace shows the store's state after each change. */
public final class JournalTrace {
  private static final int MAX_EVENTS = 200;

  private JournalTrace() {}

  /**
   * Returns a journal's last events as a trace. If validation rejected an event, the trace ends there.
   *
   * @param events the validated journal, read again from the beginning
   */
  public static Trace of(JournalSnapshot start, Iterator<JournalEvent> events, Result found) {
    JournalSteps steps = new JournalSteps(new TreeSet<>(), start);
    Deque<TraceState> latest = new ArrayDeque<>();
    latest.add(new TraceState(0, TraceState.INIT, Map.of(), store(steps)));
    RecordedVotes votes = new RecordedVotes();
    votes.add(start.changes());
    long end = found.accepted() + (found.isAccepted() ? 0 : 1);
    for (long i = 0; i < end && events.hasNext(); i++) {
      JournalEvent event = events.next();
      votes.add(event.changes());
      TraceState next = next(steps, event);
      if (i + 1 == end || !next.vars().equals(latest.getLast().vars())) {
        latest.add(next);
      }
      if (latest.size() > MAX_EVENTS) {
        latest.remove();
      }
    }
    events.forEachRemaining(event -> votes.add(event.changes()));
    List<TraceState> states = new ArrayList<>();
    latest.forEach(state -> states.add(state.at(states.size())));
    TraceHeader header = TraceHeader.of("", "", "journal", List.copyOf(states.get(0).vars().keySet()));
    String[] rejection = found.rejection().orElse("").split("\n", 2);
    String caveat = votes.inconclusiveRejection().map(text -> text + "\n\n").orElse("");
    return new Trace(found.isAccepted() ? header
        : header.withNote("divergence", rejection[0]).withNote("details", caveat + rejection[1].strip()), states);
  }

  private static TraceState next(JournalSteps steps, JournalEvent event) {
    steps.add(JournalValidator.nodes(event));
    TraceState step;
    try {
      List<TraceState> all = steps.next(event);
      step = all.getLast();
    } catch (EventNumbers.ContradictionException e) {
      step = new TraceState(0, event.action(), Map.of("p", Value.of(event.node().value())), Map.of());
    }
    return new TraceState(0, step.action(), step.params(), store(steps));
  }

  /**
   * Returns the variables that are kept in the store. Actor variables are omitted, because the specification tracks
   * only one actor at a time.
   */
  private static Map<String, Value> store(JournalSteps steps) {
    Map<String, Value> store = new TreeMap<>(steps.variables());
    store.remove("floor");
    return store;
  }
}
