package dev.rollcall;

import dev.rollcall.text.ControlCharacters;

/** Validates names. They become part of store keys, so the character set is restricted. */
final class Names {
  private static final int MAX_LENGTH = 128;

  private Names() {}

  /**
   * @throws NullPointerException if the name is null
   * @throws IllegalArgumentException if the name is not 1 to 128 letters, digits, {@code . _ : -}
   */
  static void require(String what, String value) {
    if (value == null) {
      throw new NullPointerException(what + " is null");
    }
    if (value.isEmpty() || value.length() > MAX_LENGTH || !isAllowed(value)) {
      String shown = value.length() > MAX_LENGTH ? value.substring(0, MAX_LENGTH) + "..." : value;
      throw new IllegalArgumentException(
          what + " '" + ControlCharacters.escape(shown) + "' is not 1 to 128 letters, digits, '.', '_', ':' or '-'");
    }
  }

  /** A plain loop, because every transaction validates names and a regular expression or stream is too slow. */
  private static boolean isAllowed(String value) {
    for (int i = 0; i < value.length(); i++) {
      if (!isAllowed(value.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isAllowed(char c) {
    return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '.' || c == '_' || c == ':'
        || c == '-';
  }
}
