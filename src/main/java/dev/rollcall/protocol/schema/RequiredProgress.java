package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;

/**
 * How far a process has come in placing its required actors. It lets other members that require the same actors skip
 * that work. No protocol step reads it. Immutable.
 *
 * <p>A process writes it only for more than 500 required actors. It removes the key one lease duration after it has
 * finished, or at once if the placement fails.
 *
 * @param digest identifies the set of actors
 * @param remaining the number of actors still to place; 0 if each was found with a host
 */
public record RequiredProgress(long incarnation, long digest, long remaining) {
  private static final int VERSION = 1;

  public Bytes encode() {
    return new ValueWriter(VERSION).writeLong(incarnation).writeLong(digest).writeLong(remaining).toBytes();
  }

  public static RequiredProgress decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION, reader -> new RequiredProgress(
        reader.readNumber("its incarnation", 1), reader.readLong(), reader.readNumber("the number of actors", 0)));
  }
}
