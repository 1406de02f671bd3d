package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;

/**
 * The placement strategy with which a host rebalances its actors. No protocol step reads it. Immutable.
 *
 * @param incarnation the process that has the strategy; the value says nothing about other processes of its node
 * @param description equal for equal built-in strategies, and for all custom ones
 */
public record StatedStrategy(long incarnation, String description) {
  private static final int VERSION = 1;

  public Bytes encode() {
    return new ValueWriter(VERSION).writeLong(incarnation).writeText(description).toBytes();
  }

  public static StatedStrategy decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION,
        reader -> new StatedStrategy(reader.readNumber("its incarnation", 1), reader.readText()));
  }
}
