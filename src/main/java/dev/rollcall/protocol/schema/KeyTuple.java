package dev.rollcall.protocol.schema;

import dev.rollcall.store.Bytes;
import dev.rollcall.text.ControlCharacters;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Encodes keys that consist of names and numbers, like a tuple of strings and integers in FoundationDB's tuple layer.
 * Names contain no character 0, and numbers are not negative.
 *
 * <p>A string is the byte 2, its UTF-8 and the byte 0. An integer is the byte 20 + n, followed by its n significant
 * bytes in big-endian order. Keys therefore sort element by element, and the ranges of different elements are disjoint.
 * Any tool that supports the tuple layer can read them.
 */
final class KeyTuple {
  /** The type code of a string. */
  private static final byte STRING = 2;

  private static final byte END = 0;

  /** The tuple type code of the integer 0. An integer of n bytes has this code plus n. */
  private static final byte ZERO = 20;

  /** The type code of a versionstamp. Its 12 bytes follow. */
  static final Bytes VERSIONSTAMP = Bytes.of((byte) 0x33);

  private static final int VERSIONSTAMP_BYTES = 12;

  /** A versionstamp among the elements of a key. */
  record Stamp(Bytes bytes) {
    @Override
    public String toString() {
      return HexFormat.of().formatHex(bytes.toByteArray());
    }
  }

  private KeyTuple() {}

  /** Encodes the names as a tuple. Encoded tuples can be concatenated. */
  static Bytes of(String... names) {
    StringBuilder key = new StringBuilder();
    for (String name : names) {
      key.append((char) STRING).append(name).append((char) END);
    }
    return Bytes.utf8(key.toString());
  }

  /**
   * Encodes a number as a tuple element, which can be concatenated with other encoded elements.
   *
   * @throws IllegalArgumentException if the number is negative
   */
  static Bytes of(long number) {
    if (number < 0) {
      throw new IllegalArgumentException(number + " is negative, but numbers in keys must be at least 0");
    }
    int length = (Long.SIZE - Long.numberOfLeadingZeros(number) + Byte.SIZE - 1) / Byte.SIZE;
    Bytes digits = Bytes.bigEndian(number);
    return Bytes.of((byte) (ZERO + length)).concat(digits.slice(Long.BYTES - length, Long.BYTES));
  }

  /** Decodes a key into strings, longs and versionstamps. Returns empty if the key contains anything else. */
  static Optional<List<Object>> elements(Bytes key) {
    List<Object> elements = new ArrayList<>();
    return read(key, elements) == key.length() ? Optional.of(elements) : Optional.empty();
  }

  /** Decodes the elements that follow a prefix of the key. Returns none if any is malformed. */
  static List<Object> after(Bytes prefix, Bytes key) {
    return elements(key.slice(prefix.length(), key.length())).orElse(List.of());
  }

  /** Returns the leading string elements of a key. */
  static List<String> leading(Bytes key) {
    List<Object> elements = new ArrayList<>();
    read(key, elements);
    return elements.stream().takeWhile(String.class::isInstance).map(String.class::cast).toList();
  }

  /** Decodes the key's leading tuple elements into the list, and returns the offset after the last one. */
  private static int read(Bytes key, List<Object> elements) {
    int begin = 0;
    int end = begin;
    while (begin < key.length() && (end = endOfElement(key, begin)) > begin) {
      elements.add(key.get(begin) == STRING ? key.slice(begin + 1, end - 1).toUtf8()
          : key.get(begin) == VERSIONSTAMP.get(0) ? new Stamp(key.slice(begin + 1, end)) : number(key, begin + 1, end));
      begin = end;
    }
    return begin;
  }

  /**
   * Returns the end offset of the tuple element at {@code begin}. Returns the start offset if there is no valid
   * element.
   */
  private static int endOfElement(Bytes key, int begin) {
    int code = key.get(begin);
    int end = begin + 1;
    if (code == STRING) {
      while (end < key.length() && key.get(end) != END) {
        end++;
      }
      return end == key.length() ? begin : end + 1;
    } else if (code == VERSIONSTAMP.get(0)) {
      return end + VERSIONSTAMP_BYTES <= key.length() ? end + VERSIONSTAMP_BYTES : begin;
    }
    end += code - ZERO;
    boolean isNumber = code >= ZERO && code <= ZERO + Long.BYTES && end <= key.length();
    boolean isShortest = isNumber && (code == ZERO || key.get(begin + 1) != 0);
    return isShortest && number(key, begin + 1, end) >= 0 ? end : begin;
  }

  private static long number(Bytes key, int from, int to) {
    long number = 0;
    for (int i = from; i < to; i++) {
      number = number << Byte.SIZE | key.get(i) & 0xff;
    }
    return number;
  }

  /** Returns the key in readable form: its tuple elements joined by slashes, or its raw bytes if it is not a tuple. */
  static String describe(Bytes key) {
    List<Object> elements = new ArrayList<>();
    int end = read(key, elements);
    String path = ControlCharacters.escape(elements.stream().map(Object::toString).collect(Collectors.joining("/")));
    if (elements.isEmpty() || end < key.length() && key.get(end) != VERSIONSTAMP.get(0)) {
      return key.toString();
    }
    return end == key.length()
        ? path : path + "/" + HexFormat.of().formatHex(key.slice(end + 1, key.length()).toByteArray());
  }
}
