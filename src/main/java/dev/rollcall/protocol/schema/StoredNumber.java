package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.ReadView;

/** Encodes and reads a monotonically increasing number stored under its own key. A missing key reads as 0. */
final class StoredNumber {
  private static final int VERSION = 1;

  private StoredNumber() {}

  static Bytes encode(long number) {
    return new ValueWriter(VERSION).writeLong(number).toBytes();
  }

  static long read(ReadView reads, Bytes key) {
    Bytes value = reads.get(key);
    return value == null ? 0 : decode(key, value);
  }

  static long decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION, reader -> reader.readNumber("the number", 1));
  }
}
