package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;

/**
 * Counts a node's failures in quick succession, only to delay a flapping node. No protocol step reads it. Immutable.
 *
 * @param count at least 1
 * @param atMillis when the latest failure was noticed, by a wall clock, in milliseconds since 1970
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
