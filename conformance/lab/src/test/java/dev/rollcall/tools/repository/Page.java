package dev.rollcall.tools.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A Markdown page whose tables can be looked up by heading. */
record Page(Path file, List<String> lines) {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  record Row(List<String> cells) {
    /** Returns the contents of the code spans in a cell. */
    List<String> codes(int column) {
      return CODE.matcher(cells.get(column)).results().map(MatchResult::group)
          .map(c -> c.substring(1, c.length() - 1)).toList();
    }
  }

  static Page read(Path file) throws IOException {
    return new Page(file, Files.readAllLines(file));
  }

  /** Returns the rows of the table under a heading, without the header. */
  List<Row> table(String heading) {
    int start = lines.indexOf("## " + heading);
    if (start < 0) {
      throw new IllegalStateException(file + " has no heading '## " + heading + "'");
    }
    List<Row> rows = new ArrayList<>();
    for (String line : lines.subList(start + 1, lines.size())) {
      if (line.startsWith("## ")) {
        break;
      } else if (line.startsWith("|")) {
        rows.add(new Row(Arrays.stream(line.substring(1).split("\\|")).map(String::strip).toList()));
      }
    }
    long columns = rows.isEmpty() ? 0 : rows.get(0).cells().size();
    if (rows.size() < 3 || rows.stream().anyMatch(r -> r.cells().size() != columns)) {
      throw new IllegalStateException(file + ": no table under '" + heading + "', or one with ragged rows: " + rows);
    }
    return rows.subList(2, rows.size());
  }

  /** Returns all code spans in one column of a table. */
  List<String> column(String heading, int column) {
    return table(heading).stream().map(r -> r.codes(column)).flatMap(List::stream).toList();
  }
}
