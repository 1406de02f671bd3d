package dev.rollcall.store;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** An immutable byte string, ordered like the keys of a store: lexicographically by unsigned byte. Thread-safe. */
public final class Bytes implements Comparable<Bytes> {

  /** The byte string of length 0, the first in order. */
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  private final byte[] bytes;
  private int hash;

  private Bytes(byte[] owned) {
    this.bytes = owned;
  }

  /** Returns a copy of {@code bytes}. */
  public static Bytes of(byte... bytes) {
    return new Bytes(Arrays.copyOf(bytes, bytes.length));
  }

  /** Returns the UTF-8 encoding of {@code text}. */
  public static Bytes utf8(String text) {
    return new Bytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns {@code value} as 8 little-endian bytes, the format of {@link Transaction#add}. */
  public static Bytes littleEndian(long value) {
    return new Bytes(ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(value).array());
  }

  /** Returns {@code value} as 8 big-endian bytes, so that keys made of non-negative numbers sort numerically. */
  public static Bytes bigEndian(long value) {
    return new Bytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }

  /** Returns the number of bytes. */
  public int length() {
    return bytes.length;
  }

  /**
   * Returns the byte at {@code index}.
   *
   * @throws IndexOutOfBoundsException if there is no such byte
   */
  public byte get(int index) {
    return bytes[index];
  }

  /** Returns a copy of the bytes. */
  public byte[] toByteArray() {
    return bytes.clone();
  }

  /** Copies the bytes into {@code target}, the first at {@code offset}. */
  public void copyTo(byte[] target, int offset) {
    System.arraycopy(bytes, 0, target, offset, bytes.length);
  }

  /** Returns the bytes read as UTF-8; invalid bytes become replacement characters. */
  public String toUtf8() {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /**
   * Decodes these bytes as a little-endian number. Missing high bytes are 0 and bytes after the eighth are ignored, as
   * in the operand of FoundationDB's ADD.
   */
  public long littleEndianLong() {
    long value = 0;
    for (int i = Math.min(bytes.length, Long.BYTES) - 1; i >= 0; i--) {
      value = value << 8 | bytes[i] & 0xff;
    }
    return value;
  }

  /**
   * Decodes the 8 bytes at {@code offset} as a big-endian number, as written by {@link #bigEndian}.
   *
   * @throws IndexOutOfBoundsException if there are fewer than 8 bytes
   */
  public long bigEndianLong(int offset) {
    long value = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      value = value << 8 | bytes[offset + i] & 0xff;
    }
    return value;
  }

  /** Returns these bytes followed by {@code other}. */
  public Bytes concat(Bytes other) {
    byte[] joined = Arrays.copyOf(bytes, bytes.length + other.bytes.length);
    System.arraycopy(other.bytes, 0, joined, bytes.length, other.bytes.length);
    return new Bytes(joined);
  }

  /**
   * Returns the bytes from {@code from} (inclusive) to {@code to} (exclusive).
   *
   * @throws IndexOutOfBoundsException if the range is not within these bytes
   */
  public Bytes slice(int from, int to) {
    if (from < 0 || to > bytes.length || from > to) {
      throw new IndexOutOfBoundsException("no slice " + from + ".." + to + " of " + bytes.length + " bytes");
    }
    return new Bytes(Arrays.copyOfRange(bytes, from, to));
  }

  /** Returns whether these bytes begin with {@code prefix}. */
  public boolean startsWith(Bytes prefix) {
    int length = prefix.bytes.length;
    return bytes.length >= length && Arrays.equals(bytes, 0, length, prefix.bytes, 0, length);
  }

  /** Returns the next byte string in order: these bytes and a zero. */
  public Bytes successor() {
    return new Bytes(Arrays.copyOf(bytes, bytes.length + 1));
  }

  /**
   * Returns the first byte string that sorts after all strings with this prefix; FoundationDB's {@code strinc}.
   *
   * @throws IllegalArgumentException if there is no such byte string: these bytes are empty or all 0xFF
   */
  public Bytes prefixEnd() {
    int last = bytes.length - 1;
    while (last >= 0 && bytes[last] == (byte) 0xff) {
      last--;
    }
    if (last < 0) {
      throw new IllegalArgumentException(
          "no key is after all keys with prefix '" + this + "'; specify the end of the range instead");
    }
    byte[] end = Arrays.copyOf(bytes, last + 1);
    end[last]++;
    return new Bytes(end);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(bytes, other.bytes);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other || other instanceof Bytes that && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    int h = hash;
    if (h == 0) {
      // Threads that race compute the same number, so the unguarded write is safe.
      h = Arrays.hashCode(bytes);
      hash = h;
    }
    return h;
  }

  /** Returns printable ASCII unchanged, a backslash doubled, and every other byte as {@code \xNN}. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(bytes.length);
    for (byte b : bytes) {
      if (b == '\\') {
        text.append("\\\\");
      } else if (b >= ' ' && b <= '~') {
        text.append((char) b);
      } else {
        text.append(String.format(Locale.ROOT, "\\x%02x", b & 0xff));
      }
    }
    return text.toString();
  }
}
