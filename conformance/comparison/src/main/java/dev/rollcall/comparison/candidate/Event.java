package dev.rollcall.comparison.candidate;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An event that a candidate reports to the harness, as one line of its standard output.
 *
 * @param value the new value of the counter for a write, otherwise 0
 * @param nanos {@link System#nanoTime()}, which on Linux is the same clock in all processes
 */
public record Event(String candidate, Kind kind, long value, long nanos) {
  public enum Kind {
    /** The process has become a candidate. */
    READY,
    /** A leadership check that began at this time returned true. */
    LEADER,
    /** A leadership check that began at this time returned false. */
    FOLLOWER,
    /** The store accepted a fenced write. */
    FENCED_WRITE,
    /** The store accepted an unfenced write. */
    UNFENCED_WRITE,
    /** The graceful shutdown begins. */
    LEAVING
  }

  private static final Pattern LINE = Pattern.compile("(\\w+) ("
      + Stream.of(Kind.values()).map(Kind::name).collect(Collectors.joining("|")) + ") (\\d+) (-?\\d+);");

  /** Parses an event; returns empty for other output, and for a line truncated because the process was killed. */
  public static Optional<Event> parse(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(new Event(parts.group(1), Kind.valueOf(parts.group(2)), Long.parseLong(parts.group(3)),
        Long.parseLong(parts.group(4))));
  }

  /** Returns the line that {@link #parse} reads. */
  public String line() {
    return candidate + " " + kind + " " + value + " " + nanos + ";";
  }

  /** Returns whether the given candidate reported this event. */
  public boolean isFrom(String id) {
    return candidate.equals(id);
  }
}
