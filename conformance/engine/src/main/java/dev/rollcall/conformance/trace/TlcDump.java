package dev.rollcall.conformance.trace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The counterexample that TLC 1.8.0 writes with {@code -dumpTrace json}. It is not yet a {@link Trace}: it has no
 * constants, and {@linkplain TlcJson its values} are ambiguous until they are matched with the states of the
 * specification. Immutable.
 *
 * @param name the name to show in error messages
 * @param steps in order; the last step of a lasso leads back to an earlier state
 * @param stutters whether the behaviour stays in its last state forever
 */
public record TlcDump(String name, State initial, List<Step> steps, boolean stutters) {
  /** The top-level field that a dump has instead of ITF's {@code states}. */
  static final String COUNTEREXAMPLE = "counterexample";

  public TlcDump {
    steps = List.copyOf(steps);
  }

  /** A state with its number, which TLC counts from 1. */
  public record State(int number, Map<String, Value> vars) {}

  /** A step. TLC splits the next-state relation into definitions, and {@code action} names the innermost one. */
  public record Step(State from, String action, Map<String, Value> params, State to) {}

  /** Returns whether a file is a dump, even a damaged one. The file's name is irrelevant. */
  public static boolean isDump(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (ItfInput in = open(file, ItfLimits.DEFAULT)) {
      return new TlcDumpReader(in).isDump();
    }
  }

  /**
   * Reads a whole dump into memory.
   *
   * @throws TraceFormatException if it is malformed, or if its steps do not connect its states
   */
  public static TlcDump read(Path file, ItfLimits limits) throws IOException {
    try (ItfInput in = open(file, limits)) {
      return in.read(() -> new TlcDumpReader(in).read(file.toString()));
    }
  }

  private static ItfInput open(Path file, ItfLimits limits) throws IOException {
    return new ItfInput(file.toString(), TextFile.open(file, Long.MAX_VALUE), limits);
  }

  /** Returns an error that is located at a state of this dump. */
  public TraceFormatException error(State at, String problem, String advice) {
    return new TraceFormatException(name + ": state " + at.number(), problem, advice, null);
  }
}
