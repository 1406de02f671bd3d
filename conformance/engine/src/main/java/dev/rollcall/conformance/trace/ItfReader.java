package dev.rollcall.conformance.trace;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.core.JsonToken;

/**
 * Streams a trace in the Informal Trace Format, holding one state in memory. Accepts the output of {@link ItfWriter},
 * Apalache and Quint: {@code #meta} is optional, and unknown fields are skipped. If {@code states} precedes the header
 * fields, the input is read twice. Without {@code vars}, the first state determines the variables.
 *
 * <p>Not thread-safe. Closing the reader closes the input.
 */
public final class ItfReader implements TraceStream {
  private final Text text;
  private final ItfInput in;
  private final ItfStates states;
  private final TraceHeader header;
  private Optional<Value.Int> loop;
  private TraceState ready;
  private boolean isFinished;

  /** Opens the input at its beginning. May be called several times. */
  @FunctionalInterface
  public interface Opening {
    Reader open() throws IOException;
  }

  private record Text(String name, Opening opening, ItfLimits limits, ItfOptions options) {
    ItfReader read() throws IOException {
      ItfInput in = new ItfInput(name, opening.open(), limits);
      try {
        return in.read(() -> new ItfReader(this, in));
      } catch (RuntimeException e) {
        in.close();
        throw e;
      }
    }

    /** Reads the whole header in a separate pass that skips the states. Returns empty if the trace is malformed. */
    Optional<Header> header() throws IOException {
      try (ItfInput ahead = new ItfInput(name, opening.open(), limits)) {
        return Optional.of(ahead.read(() -> {
          Header whole = Header.upToStates(ahead);
          ahead.skip();
          whole.read();
          return whole;
        }));
      } catch (TraceFormatException e) {
        // Ignore the error in this header-only pass: the pass that reads the states reports it with the state's index.
        return Optional.empty();
      }
    }
  }

  /** The top-level fields of a trace other than {@code states}. */
  private static final class Header {
    private static final String A_TRACE = "a trace: {\"vars\": [...], \"states\": [...]}";

    private final ItfInput in;
    private final Map<String, String> meta = new TreeMap<>();
    /** The declared variables; null if there are none so far. */
    private Set<String> vars;
    private Set<String> constants = Set.of();
    private Optional<Value.Int> loop = Optional.empty();
    private boolean hasCounterexample;

    Header(ItfInput in) {
      this.in = in;
    }

    static Header upToStates(ItfInput in) {
      if (in.next() == null) {
        throw in.fail("the file is empty", "Expected " + A_TRACE);
      } else if (in.token() == JsonToken.START_ARRAY) {
        throw in.fail("expected " + A_TRACE + ", found an array", "If it holds traces, give each a file of its own");
      }
      in.expect(JsonToken.START_OBJECT, A_TRACE);
      Header header = new Header(in);
      if (!header.read()) {
        throw header.hasCounterexample
            ? in.fail("this is not ITF, but a file from TLC's -dumpTrace json", "Give it to 'rollcall replay' or "
                + "'rollcall report', or find the counterexample with 'rollcall check', which writes ITF")
            : in.fail("there is no \"states\"", "Expected " + A_TRACE);
      }
      return header;
    }

    /** Reads header fields. Returns true on reaching the array of states, or false at the end of the trace. */
    boolean read() {
      while (in.next() != JsonToken.END_OBJECT) {
        String key = in.text();
        if (in.next() == JsonToken.VALUE_NULL) {
          continue;
        }
        in.inside(key);
        hasCounterexample |= key.equals(TlcDump.COUNTEREXAMPLE)
            || (key.equals("action") && in.token() == JsonToken.START_ARRAY);
        switch (key) {
          case "#meta" -> readMeta();
          case "vars" -> vars = names(key);
          case "params" -> constants = names(key);
          case "loop" -> {
            Value value = in.value();
            if (!(value instanceof Value.Int index)) {
              throw in.fail("expected the index of a state, found " + value.describe(), "Write it as a JSON number");
            }
            loop = Optional.of(index);
          }
          case "states" -> {
            in.expect(JsonToken.START_ARRAY, "the states as an array");
            return true;
          }
          default -> in.skip();
        }
        in.inside("");
      }
      return false;
    }

    private void readMeta() {
      in.expect(JsonToken.START_OBJECT, "#meta as an object");
      while (in.next() != JsonToken.END_OBJECT) {
        String key = in.text();
        // Keep only scalar entries. Other tools also store structured metadata here, such as types.
        if (in.next().isScalarValue() && in.token() != JsonToken.VALUE_NULL) {
          meta.put(key, in.text());
        } else {
          in.skip();
        }
      }
    }

    /** Reads an array of names and drops duplicates, because Quint lists some of its variables twice. */
    private Set<String> names(String key) {
      in.expect(JsonToken.START_ARRAY, "\"" + key + "\" as an array of names");
      return new LinkedHashSet<>(in.names("a name as a string"));
    }

    /** Returns whether {@code #meta} or {@code vars} is still missing. Either may appear after the states. */
    boolean isIncomplete() {
      return meta.isEmpty() || vars == null;
    }

    TraceHeader of(ItfStates states) {
      Map<String, String> notes = new TreeMap<>(meta);
      notes.keySet().removeAll(ItfWriter.RESERVED_NOTES);
      return new TraceHeader(meta.getOrDefault("module", ""), meta.getOrDefault("model", ""),
          meta.getOrDefault("source", ""), meta.getOrDefault("seed", ""), notes, states.constants(), states.vars());
    }
  }

  private ItfReader(Text text, ItfInput in) throws IOException {
    this.text = text;
    this.in = in;
    Header upToStates = Header.upToStates(in);
    Header found = upToStates.isIncomplete() ? text.header().orElse(upToStates) : upToStates;
    this.states = new ItfStates(in, text.options, found.vars, found.constants);
    this.loop = found.loop;
    if (in.next() == JsonToken.END_ARRAY) {
      throw in.fail("\"states\" is empty", "A trace has at least its initial state");
    }
    this.ready = states.read();
    this.header = StatePaths.ignoring(found.of(states), states.paths());
  }

  /**
   * Opens a trace.
   *
   * @param name the name to show in error messages, usually the file's path
   * @throws IOException if it cannot be read
   * @throws TraceFormatException if it is malformed up to its first state
   */
  public static ItfReader open(String name, Opening text, ItfLimits limits, ItfOptions options) throws IOException {
    return new Text(name, text, limits, options).read();
  }

  /** Opens a trace from a string, with the default limits and options. */
  public static ItfReader of(String name, String text) {
    try {
      return open(name, () -> new StringReader(text), ItfLimits.DEFAULT, ItfOptions.DEFAULT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Reads a whole file into memory.
   *
   * @throws IOException if the file cannot be read
   * @throws TraceFormatException if it is malformed
   */
  public static Trace readAll(Path file) throws IOException {
    try (TraceStream reader = TraceSource.file(file).open()) {
      return Trace.read(reader, Integer.MAX_VALUE - 1);
    }
  }

  /** Returns the variables and paths that the options name, but that no state has. Reads only as far as necessary. */
  public Set<String> unmatchedOptions() {
    while (!states.unmatched().isEmpty() && hasNext()) {
      next();
    }
    return states.unmatched();
  }

  /**
   * Reads the remaining states, and checks that each has a record where {@link ItfOptions#params} says. An ordinary
   * read takes any other value for a step without parameters.
   *
   * @throws TraceFormatException at the first state that has none
   */
  public void requireParams() {
    states.requireParams();
    while (hasNext()) {
      next();
    }
  }

  @Override
  public String name() {
    return text.name;
  }

  @Override
  public TraceHeader header() {
    return header;
  }

  @Override
  public boolean hasNext() {
    if (ready == null && !isFinished) {
      ready = in.read(() -> in.next() == JsonToken.END_ARRAY ? finish() : states.read());
    }
    return ready != null;
  }

  @Override
  public TraceState next() {
    if (!hasNext()) {
      throw new NoSuchElementException("no state after the last one of " + name());
    }
    TraceState state = ready;
    ready = null;
    return state;
  }

  @Override
  public Optional<TraceState> loop() {
    if (loop.isEmpty()) {
      return Optional.empty();
    }
    try (TraceStream stream = text.read()) {
      TraceState state = stream.next();
      while (!loop.get().equals(Value.of(state.index()))) {
        state = stream.next();
      }
      return Optional.of(state);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Validates the fields after the last state, and returns null to signal the end of the trace. */
  private TraceState finish() {
    isFinished = true;
    in.enterState(-1);
    Header trailer = new Header(in);
    trailer.read();
    loop = trailer.loop.or(() -> loop);
    Value end = Value.of(states.count());
    if (loop.isPresent() && (loop.get().compareTo(Value.of(0)) < 0 || loop.get().compareTo(end) >= 0)) {
      throw in.fail("\"loop\" is " + loop.get() + ", but the trace has " + end
          + (end.equals(Value.of(1)) ? " state" : " states") + ", counted from 0",
          "Let it be the index of the state that follows the last one, or remove it");
    }
    if (in.next() != null) {
      throw in.fail("something follows the end of the trace", "Keep one trace per file");
    }
    return null;
  }

  @Override
  public void close() {
    in.close();
  }
}
