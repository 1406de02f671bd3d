package dev.rollcall.protocol.schema;

import dev.rollcall.Tags;
import dev.rollcall.store.Bytes;
import java.util.Arrays;

/** Writes the fields of a value after its version byte. Not thread-safe. */
final class ValueWriter {
  private byte[] bytes = new byte[32];
  private int length;

  ValueWriter(int version) {
    writeByte(version);
  }

  ValueWriter writeByte(int value) {
    reserve(1);
    bytes[length++] = (byte) value;
    return this;
  }

  /** Writes eight bytes in big-endian order. */
  ValueWriter writeLong(long value) {
    reserve(Long.BYTES);
    for (int shift = 56; shift >= 0; shift -= 8) {
      bytes[length++] = (byte) (value >>> shift);
    }
    return this;
  }

  /** Writes length-prefixed UTF-8, so that truncation can be detected. */
  ValueWriter writeText(String text) {
    return writeValue(Bytes.utf8(text));
  }

  /** Writes a length-prefixed nested value. */
  ValueWriter writeValue(Bytes value) {
    writeLong(value.length());
    reserve(value.length());
    value.copyTo(bytes, length);
    length += value.length();
    return this;
  }

  /** Writes the number of tags, and then their names and values in the order of names. */
  ValueWriter writeTags(Tags tags) {
    writeLong(tags.values().size());
    tags.values().forEach((name, value) -> writeText(name).writeText(value));
    return this;
  }

  Bytes toBytes() {
    return Bytes.of(Arrays.copyOf(bytes, length));
  }

  private void reserve(int more) {
    if (length + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
    }
  }
}
