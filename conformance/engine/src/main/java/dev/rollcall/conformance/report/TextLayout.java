package dev.rollcall.conformance.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** Builds plain text that is wrapped to a fixed width. Not thread-safe. */
public final class TextLayout {
  private final int width;
  private final StringBuilder text = new StringBuilder();

  /** @param width the maximum line length, which {@link #line} does not enforce */
  public TextLayout(int width) {
    this.width = width;
  }

  /** Appends a line without wrapping it. */
  public TextLayout line(String line) {
    text.append(line.stripTrailing()).append('\n');
    return this;
  }

  public TextLayout blank() {
    return line("");
  }

  /** Appends a prefix and a text, which is wrapped with a hanging indent as wide as the prefix. */
  public TextLayout hanging(String lead, String body) {
    return row(lead, lead.length(), List.of(body));
  }

  /** Appends a prefix, then paragraphs that are wrapped and aligned at column {@code indent}. */
  public TextLayout row(String lead, int indent, List<String> paragraphs) {
    String start = lead.length() <= indent ? lead : "";
    if (start.isEmpty()) {
      line(lead);
    }
    for (String paragraph : paragraphs) {
      for (String part : wrap(paragraph, width - indent)) {
        line(start + " ".repeat(indent - start.length()) + part);
        start = "";
      }
    }
    return this;
  }

  /** Wraps text at spaces, or inside a word that is longer than a line, and indents the continuation lines. */
  public static List<String> wrap(String paragraph, int width) {
    return wrap(paragraph, width, "  ");
  }

  /** Wraps text, and starts each continuation line with {@code continued}. */
  public static List<String> wrap(String paragraph, int width, String continued) {
    List<String> lines = new ArrayList<>();
    for (String rest : paragraph.lines().toList()) {
      String indent = "";
      while (indent.length() + rest.length() > width) {
        int room = width - indent.length();
        int space = rest.lastIndexOf(' ', room);
        int wordEnd = rest.indexOf(' ', room);
        int wordLength = (wordEnd < 0 ? rest.length() : wordEnd) - space - 1;
        boolean fitsNextLine = space > 0 && continued.length() + wordLength <= width;
        int cut = fitsNextLine || space > room / 2 ? space : room;
        lines.add(indent + rest.substring(0, cut));
        rest = rest.substring(cut).stripLeading();
        indent = continued;
      }
      lines.add(indent + rest);
    }
    return lines.isEmpty() ? List.of("") : lines;
  }

  /** Joins the first few names and says how many were omitted. */
  public static String joinFirst(List<String> names, int max) {
    return names.size() <= max ? String.join(", ", names)
        : String.join(", ", names.subList(0, max)) + " and " + (names.size() - max) + " more";
  }

  public static <T> long sum(List<T> rows, ToLongFunction<T> number) {
    return rows.stream().mapToLong(number).sum();
  }

  /** Formats a number with its noun, in the plural if needed. */
  public static String count(long number, String noun) {
    String plural =
        noun.matches(".*[^aeou]y") ? noun.replaceFirst("y$", "ies") : noun + (noun.endsWith("s") ? "es" : "s");
    return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? noun : plural);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
