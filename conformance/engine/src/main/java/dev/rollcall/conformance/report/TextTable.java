package dev.rollcall.conformance.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Formats rows as aligned text or Markdown. Each column is as wide as its widest cell, but a text cell may overflow
 * into trailing empty cells. Not thread-safe.
 */
public final class TextTable {
  private static final String GAP = "  ";

  private final List<Boolean> numeric = new ArrayList<>();
  private final List<List<String>> rows = new ArrayList<>(List.of(new ArrayList<>()));

  /** Adds left-aligned text columns. */
  public TextTable texts(String... headings) {
    return columns(false, headings);
  }

  /** Adds right-aligned numeric columns. */
  public TextTable numbers(String... headings) {
    return columns(true, headings);
  }

  private TextTable columns(boolean numbers, String... headings) {
    for (String heading : headings) {
      numeric.add(numbers);
      rows.get(0).add(heading);
    }
    return this;
  }

  /** Adds a row. Numbers are printed as integers with thousands separators; trailing cells may be omitted. */
  public void row(Object... cells) {
    rows.add(List.of(cells).stream()
        .map(cell -> cell instanceof Number number ? String.format(Locale.ROOT, "%,d", number.longValue())
            : cell.toString())
        .toList());
  }

  /** Returns whether the table has no rows besides its headings. */
  boolean isEmpty() {
    return rows.size() == 1;
  }

  /** Formats a decimal number independently of the locale. */
  public static String decimal(double number, int decimals) {
    return String.format(Locale.ROOT, "%,." + decimals + "f", number);
  }

  /** Returns the table as lines of text, starting with the headings unless all are empty. */
  public List<String> lines() {
    int[] widths = new int[numeric.size()];
    for (List<String> row : rows) {
      for (int column = 0; column < row.size(); column++) {
        if (numeric.get(column) || !isEmpty(row, column + 1)) {
          widths[column] = Math.max(widths[column], row.get(column).length());
        }
      }
    }
    return rows.stream().map(row -> line(row, widths)).skip(isEmpty(rows.get(0), 0) ? 1 : 0).toList();
  }

  public List<String> markdown() {
    List<List<String>> all = new ArrayList<>(rows);
    all.add(1, numeric.stream().map(isNumeric -> isNumeric ? "---:" : "---").toList());
    return all.stream()
        .map(row -> row.stream().map(TextTable::escapedMarkdown).collect(Collectors.joining(" | ", "| ", " |")))
        .toList();
  }

  static String escapedMarkdown(String cell) {
    return escapedHtml(cell.strip()).replaceAll("[\\\\|*_`\\[\\]~$]", "\\\\$0").replaceAll("\\s+", " ");
  }

  static String escapedHtml(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  private static boolean isEmpty(List<String> row, int from) {
    return row.stream().skip(from).allMatch(String::isEmpty);
  }

  private String line(List<String> row, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < row.size(); column++) {
      String cell = row.get(column);
      String padding = " ".repeat(Math.max(0, widths[column] - cell.length()));
      line.append(column == 0 ? "" : GAP).append(numeric.get(column) ? padding + cell : cell + padding);
    }
    return line.toString().stripTrailing();
  }

  @Override
  public String toString() {
    return lines().stream().collect(Collectors.joining(System.lineSeparator()));
  }
}
