package dev.rollcall.conformance.trace;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import tools.jackson.core.JsonToken;

/**
 * Reads a log with one event per line, such as {@code {"action": "Write", "params": {"c": "a"}, "state": {"written":
 * 2}}}. Values are in ITF, and the index of an event is its line number. A bad line throws a
 * {@link TraceFormatException}. Holds one line in memory. Not thread-safe.
 */
public final class EventLog implements Iterator<TraceState>, AutoCloseable {
  private static final String FORMAT =
      "Write each event on one line, as {\"action\": \"Name\", \"params\": {...}, \"state\": {...}}";

  private final String name;
  private final BufferedReader reader;
  private final ItfLimits limits;
  private int line;
  private boolean isFirst = true;
  private Optional<TraceState> ahead = Optional.empty();

  private EventLog(String name, BufferedReader reader, ItfLimits limits) {
    this.name = name;
    this.reader = reader;
    this.limits = limits;
  }

  /** Opens a file or a pipe, in any encoding that {@link TextFile} reads. */
  public static EventLog open(Path file, ItfLimits limits) throws IOException {
    return new EventLog(file.toString(), TextFile.open(file, limits.charsPerState()), limits);
  }

  /** Returns the number of the line that was read last. */
  public int line() {
    return line;
  }

  @Override
  public boolean hasNext() {
    try {
      while (ahead.isEmpty()) {
        String text = reader.readLine();
        if (text == null) {
          return false;
        }
        line++;
        ahead = text.isBlank() ? Optional.empty() : Optional.of(parse(text));
      }
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot continue reading " + name, e);
    }
  }

  @Override
  public TraceState next() {
    if (!hasNext()) {
      throw new NoSuchElementException(name + " has no more events");
    }
    TraceState event = ahead.orElseThrow();
    ahead = Optional.empty();
    isFirst = false;
    return event;
  }

  private TraceState parse(String text) {
    try (ItfInput in = new ItfInput(name, new StringReader(text), limits)) {
      in.onLine(line, FORMAT);
      return in.read(() -> event(in));
    }
  }

  private TraceState event(ItfInput in) {
    String action = "";
    Map<String, Value> params = Map.of();
    Map<String, Value> state = Map.of();
    in.next(JsonToken.START_OBJECT, "an event as a JSON object");
    while (in.next() != JsonToken.END_OBJECT) {
      String field = in.text();
      switch (field) {
        case "action" -> {
          in.next(JsonToken.VALUE_STRING, "the name of the action as a string");
          action = in.text();
        }
        case "params" -> params = fields(in, field);
        case "state" -> state = fields(in, field);
        case "meta" -> {
          in.next();
          in.skip();
        }
        // Reject unknown fields, because a misspelt "state" would silently weaken the check.
        default -> throw in.fail("unknown field \"" + field + '"',
            "An event has \"action\", \"params\" and \"state\"; put anything else in \"meta\"");
      }
    }
    if (action.isEmpty()) {
      throw in.fail("the event has no \"action\"", FORMAT);
    } else if (action.equals(TraceState.INIT) && !isFirst) {
      throw in.fail("only the first event can be " + TraceState.INIT, "Put each run in a file of its own");
    } else if (in.next() != null) {
      throw in.fail("the line continues after its event", FORMAT);
    }
    return new TraceState(line, action, params, state);
  }

  private static Map<String, Value> fields(ItfInput in, String field) {
    in.next(JsonToken.START_OBJECT, '"' + field + "\" as an object");
    in.next();
    return in.fields();
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
