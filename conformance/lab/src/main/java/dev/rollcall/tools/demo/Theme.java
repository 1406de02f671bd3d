package dev.rollcall.tools.demo;

/** The characters and colours of the demo's output. */
public enum Theme {
  /** ASCII without colours. */
  PLAIN(false, '#', '-'),
  /** ASCII with colours, for terminals that do not use UTF-8. */
  COLOURED(true, '#', '-'),
  /** Unicode block characters with colours. */
  UNICODE(true, '\u2588', '\u2591');

  /** A text style and its ANSI SGR (select graphic rendition) code. */
  enum Style {
    GOOD("32"), PRIMARY("1;32"), WARNING("33"), BAD("1;31"), FAULT("35"), CAPTION("1;36"), DIM("2"), HEADER("1");

    private final String code;

    Style(String code) {
      this.code = code;
    }
  }

  private final boolean coloured;
  private final char full;
  private final char empty;

  Theme(boolean coloured, char full, char empty) {
    this.coloured = coloured;
    this.full = full;
    this.empty = empty;
  }

  String paint(Style style, String text) {
    return coloured && !text.isBlank() ? "\u001b[" + style.code + "m" + text + "\u001b[0m" : text;
  }

  /** Returns a bar of {@code parts} segments, of which the first {@code filled} are solid. */
  String bar(int parts, int filled) {
    return String.valueOf(full).repeat(filled) + String.valueOf(empty).repeat(parts - filled);
  }
}
