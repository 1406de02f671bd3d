package dev.rollcall.conformance.trace;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A trace that can be opened repeatedly, for example for a replay and then for a report. Implementations are
 * thread-safe, but each thread needs its own stream.
 */
public interface TraceSource {

  /** Returns the name that messages use for this trace, usually its file's path. */
  String name();

  /**
   * Opens the trace at its first state.
   *
   * @throws IOException if the trace cannot be read, for example because its file is missing
   * @throws TraceFormatException if the header or the first state is malformed
   */
  TraceStream open() throws IOException;

  /** A function that opens a new stream over a trace. */
  @FunctionalInterface
  interface Opening {
    TraceStream open() throws IOException;
  }

  static TraceSource of(String name, Opening opening) {
    return new TraceSource() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public TraceStream open() throws IOException {
        return opening.open();
      }
    };
  }

  /** Returns a source that reads an ITF file. */
  static TraceSource file(Path file) {
    return file(file, ItfOptions.DEFAULT);
  }

  /** Returns a source that reads an ITF file, with options for action variables and ignored variables. */
  static TraceSource file(Path file, ItfOptions options) {
    return file(file, options, ItfLimits.DEFAULT);
  }

  static TraceSource file(Path file, ItfOptions options, ItfLimits limits) {
    String name = file.toString();
    return of(name, () -> ItfReader.open(name, () -> TextFile.open(file, Long.MAX_VALUE), limits, options));
  }
}
