package dev.rollcall.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** A page of the manual, for tests that check it against the code. */
public record SchemaPage(String text) {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  public static SchemaPage read() throws IOException {
    return new SchemaPage(Files.readString(Path.of("..", "docs", "formats.md")));
  }

  /** Returns the cells of the only table under the given heading, row by row. */
  public List<List<String>> table(String heading) {
    String section = text.substring(text.indexOf("# " + heading + "\n") + 1);
    int next = section.indexOf("\n#");
    return (next < 0 ? section : section.substring(0, next)).lines().filter(line -> line.startsWith("|")).skip(2)
        .map(line -> Arrays.stream(line.substring(1, line.length() - 1).split("\\|", -1)).map(String::strip).toList())
        .toList();
  }

  /** Returns the inline code spans in a table cell. */
  public static List<String> codes(String cell) {
    return CODE.matcher(cell).results().map(result -> result.group(1)).toList();
  }
}
