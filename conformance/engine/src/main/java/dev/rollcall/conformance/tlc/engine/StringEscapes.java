package dev.rollcall.conformance.tlc.engine;

import java.util.HexFormat;

/**
 * Escapes strings so that their low bytes identify them, because TLC fingerprints and stores only those. ASCII is
 * unchanged, and any other character becomes a marker and four hex digits. UTF-8 would lose the unpaired surrogates
 * that {@code SubSeq} can produce. {@code StringPatcher} inserts the calls.
 */
public final class StringEscapes {
  private static final int MAX_ASCII = 127;
  /** TLC sign-extends the bytes that it reads, which restores this character from its low byte. */
  private static final char MARKER = '\uFFFF';
  private static final int DIGITS = 4;

  private StringEscapes() {}

  /** Escapes non-ASCII characters. Allocates nothing if there are none, because this runs for every fingerprint. */
  public static String escape(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > MAX_ASCII) {
        return escapeFrom(i, text);
      }
    }
    return text;
  }

  private static String escapeFrom(int start, String text) {
    StringBuilder escaped = new StringBuilder().append(text, 0, start);
    for (int i = start; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character > MAX_ASCII) {
        escaped.append(MARKER).append(HexFormat.of().toHexDigits(character));
      } else {
        escaped.append(character);
      }
    }
    return escaped.toString();
  }

  /** Reverses {@link #escape}. */
  public static String unescape(String escaped) {
    if (escaped.indexOf(MARKER) < 0) {
      return escaped;
    }
    StringBuilder text = new StringBuilder();
    int done = 0;
    for (int marker = escaped.indexOf(MARKER); marker >= 0; marker = escaped.indexOf(MARKER, done)) {
      text.append(escaped, done, marker);
      done = marker + 1 + DIGITS;
      text.append((char) HexFormat.fromHexDigits(escaped, marker + 1, done));
    }
    return text.append(escaped, done, escaped.length()).toString();
  }
}
