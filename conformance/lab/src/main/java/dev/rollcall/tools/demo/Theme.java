package dev.rollcall.tools.demo;

/** The signs and colours of the demonstration. Stateless. */
public enum Theme {
  /** ASCII without colours. */
  PLAIN(false, '#', '-'),
  /** ASCII with colours, for terminals of other character sets than UTF-8. */
  COLOURED(true, '#', '-'),
  /** Colours and blocks. */
  FINE(true, '\u2588', '\u2591');

  /** How something is meant, with the code of ANSI's "select graphic rendition" that shows it. */
  enum Style {
    GOOD("32"), PROUD("1;32"), DOUBTFUL("33"), BAD("1;31"), TROUBLE("35"), TALE("1;36"), QUIET("2"), HEAD("1");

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

  /** Returns a bar of this many parts, some of them full. */
  String bar(int parts, int filled) {
    return String.valueOf(full).repeat(filled) + String.valueOf(empty).repeat(parts - filled);
  }
}
