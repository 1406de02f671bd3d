package dev.rollcall.text;

import java.util.HexFormat;

/** Keeps tags, addresses and lock names, which may be any string, from splitting a line or controlling a terminal. */
public final class ControlCharacters {
  private ControlCharacters() {}

  /** Writes each control character as {@code \xNN}. Backslashes are unchanged, so escaping twice does no harm. */
  public static String escape(String text) {
    StringBuilder escaped = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isISOControl(c)) {
        escaped.append("\\x").append(HexFormat.of().toHexDigits((byte) c));
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }
}
