package dev.rollcall.tools.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The accepted breaks of the Java API. They are the rows of the table {@code | API | step |} in the changelog's newest
 * version. A row's first cell names packages, types or members as code, like {@link ApiBreak#name}.
 */
final class UpgradeSteps {
  private static final String HEADER = "| API | step |";
  private static final Pattern VERSION = Pattern.compile("(?m)^## (?=Unreleased|\\d)");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  private UpgradeSteps() {}

  /** Returns what must be corrected, so that the changelog has a step for each of these breaks and for no other. */
  static List<String> problems(String changelog, List<ApiBreak> breaks) {
    List<String> problems = new ArrayList<>();
    List<String> accepted = new ArrayList<>();
    for (String row : rows(changelog)) {
      String[] cells = row.split("\\|", -1);
      List<String> names = CODE.matcher(cells[1]).results().map(code -> code.group(1)).toList();
      if (names.isEmpty() || cells[2].isBlank()) {
        problems.add("This row needs both a name and a step: " + row);
      }
      accepted.addAll(names);
    }
    accepted.stream().filter(name -> breaks.stream().noneMatch(each -> each.isIn(name)))
        .forEach(name -> problems.add("Remove `" + name + "`, which has no break"));
    breaks.stream().filter(each -> accepted.stream().noneMatch(each::isIn))
        .forEach(each -> problems.add("Undo " + each.kind() + ", or add a row: | `" + each.name() + "` | STEP |"));
    return problems;
  }

  private static List<String> rows(String changelog) {
    return VERSION.split(changelog)[1].lines().dropWhile(line -> !line.equals(HEADER)).skip(2)
        .takeWhile(line -> line.startsWith("|")).toList();
  }
}
