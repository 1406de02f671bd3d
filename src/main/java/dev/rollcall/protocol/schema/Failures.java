package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;

/**
 * The number of times that a node has failed in quick succession. Used to delay the rejoin of a flapping node, and to
 * tell a failure from a graceful leave. No protocol step reads it. Immutable.
 *
 * @param count at least 1
 * @param atMillis the wall-clock time at which the latest failure was detected, in milliseconds since 1970
 */
public record Failures(long count, long atMillis) {
  private static final int VERSION = 1;

  public Bytes encode() {
    return new ValueWriter(VERSION).writeLong(count).writeLong(atMillis).toBytes();
  }

  public static Failures decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION,
        reader -> new Failures(reader.readNumber("the number of failures", 1), reader.readLong()));
  }
}
