package dev.rollcall.conformance.trace;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A finite behaviour held in memory. Immutable. Use a {@link TraceStream} for traces of unknown size, and for lassos,
 * whose loop this class does not store.
 *
 * @param header the trace's metadata
 * @param states at least one state, indexed from 0; anything else is an {@link IllegalArgumentException}
 */
public record Trace(TraceHeader header, List<TraceState> states) {

  public Trace {
    states = List.copyOf(states);
    if (states.isEmpty()) {
      throw new IllegalArgumentException("a trace needs at least its initial state");
    }
    for (int i = 0; i < states.size(); i++) {
      if (states.get(i).index() != i) {
        throw new IllegalArgumentException(
            "state at position " + i + " has index " + states.get(i).index());
      }
    }
  }

  /** Returns the number of steps, which is one less than the number of states. */
  public int steps() {
    return states.size() - 1;
  }

  /** Returns the states up to and including the given index. */
  public Trace prefix(int lastIndex) {
    return new Trace(header, states.subList(0, lastIndex + 1));
  }

  /** Reads a newly opened stream up to and including the state with the given index. */
  public static Trace read(TraceStream stream, int lastIndex) {
    List<TraceState> states = new ArrayList<>();
    while (states.size() <= lastIndex && stream.hasNext()) {
      states.add(stream.next());
    }
    return new Trace(stream.header(), states);
  }

  /** Returns this trace as a stream, under the name that messages should use for it. */
  public TraceStream stream(String name) {
    Iterator<TraceState> rest = states.iterator();
    return new TraceStream() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public TraceHeader header() {
        return header;
      }

      @Override
      public boolean hasNext() {
        return rest.hasNext();
      }

      @Override
      public TraceState next() {
        return rest.next();
      }
    };
  }

  /** Returns this trace as a source that can be opened repeatedly. */
  public TraceSource source(String name) {
    return TraceSource.of(name, () -> stream(name));
  }
}
