package dev.rollcall.conformance.explore;

import java.util.HexFormat;
import java.util.Locale;

/**
 * A 128-bit digest of a state graph: the sum, modulo 2^128, of the hashes of its transitions. Two graphs with the same
 * digest have the same states and transitions, up to the symmetry of their model. Immutable.
 */
public record GraphDigest(long high, long low) {
  public static final GraphDigest EMPTY = new GraphDigest(0, 0);

  private static final int DIGITS = 32;

  /**
   * Parses the format of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text is not 32 hexadecimal digits
   */
  public static GraphDigest parse(String text) {
    if (text.length() != DIGITS) {
      throw new IllegalArgumentException("expected " + DIGITS + " hexadecimal digits, found '" + text + "'");
    }
    return new GraphDigest(
        HexFormat.fromHexDigitsToLong(text, 0, DIGITS / 2), HexFormat.fromHexDigitsToLong(text, DIGITS / 2, DIGITS));
  }

  /** Returns the digest of the union of two graphs that share no transition. */
  public GraphDigest plus(GraphDigest other) {
    long sum = low + other.low;
    int carry = Long.compareUnsigned(sum, low) < 0 ? 1 : 0;
    return new GraphDigest(high + other.high + carry, sum);
  }

  /** Returns the digest as 32 hexadecimal digits. */
  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%016x%016x", high, low);
  }
}
