package dev.rollcall.conformance.trace;

import java.util.Iterator;
import java.util.Optional;

/**
 * A trace that is read one state at a time, in constant memory. It has at least one state. Not thread-safe.
 *
 * <p>{@link #hasNext} and {@link #next} throw {@link TraceFormatException} if the input is malformed, and
 * {@link java.io.UncheckedIOException} if reading fails.
 */
public interface TraceStream extends Iterator<TraceState>, AutoCloseable {

  /** Returns the name that messages use for this trace, usually its file's path. */
  String name();

  /** Returns the header; known as soon as the stream is open. */
  TraceHeader header();

  /** Returns the state that follows the last one, if the trace is a lasso. Call it after reading all states. */
  default Optional<TraceState> loop() {
    return Optional.empty();
  }

  @Override
  default void close() {}
}
