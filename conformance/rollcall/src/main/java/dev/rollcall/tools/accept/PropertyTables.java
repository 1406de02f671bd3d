package dev.rollcall.tools.accept;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.tlc.ConfigFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Generates the manual's tables of properties from the comments above their definitions. A table follows a line such as
 * {@code <!-- Generated: the invariants of Locks, WaitQueue -->}, and has the properties that a model or proof checks.
 * Those that the page of guarantees defines share one row, which links there.
 */
final class PropertyTables {
  static final String PAGE = "docs/reference/properties.md";
  static final String GUARANTEES = "docs/concepts/guarantees.md";
  private static final Pattern TABLE = Pattern.compile(
      "(<!-- Generated: the (invariants|step properties|properties) of ([\\w, ]+) -->)\\s*+(?:\\|.*+\\R)*+");
  /** The section of the guarantees that only summarizes the protocol's properties, which keep their own rows. */
  private static final Pattern SUMMARIES = Pattern.compile("(?ms)^## Membership.*?^## ");
  private static final Pattern LAST_CELL = Pattern.compile("\\|[^|\\n]*+\\|$", Pattern.MULTILINE);
  /** Begins the part of a comment that goes into a third column. */
  private static final String REASON = " Why it holds: ";

  private final Path specDir;
  /** Whether each checked property is an invariant. */
  private final Map<String, Boolean> checked = new HashMap<>();
  /** The last cell of each table row on the page of guarantees, which names the properties that the row defines. */
  private final List<String> guaranteeCells;

  PropertyTables(Path specDir, Manifest manifest, String guaranteesPage) {
    this.specDir = specDir;
    String definitions = SUMMARIES.matcher(guaranteesPage).replaceFirst("");
    this.guaranteeCells = LAST_CELL.matcher(definitions).results().map(MatchResult::group).toList();
    Stream.concat(manifest.models().stream(), manifest.proofs().stream()).forEach(entry -> {
      ConfigFile config = entry.config(specDir);
      config.properties().forEach(name -> checked.put(name, config.isInvariant(name)));
    });
  }

  /** Returns the page with up-to-date tables. */
  String fill(String page) {
    return TABLE.matcher(page).replaceAll(
        mark -> Matcher.quoteReplacement(mark.group(1) + "\n\n" + table(properties(mark.group(2), mark.group(3)))));
  }

  /** Leaves out a property without a comment, such as {@code TypeOK}. */
  private List<Definition> properties(String kind, String modules) {
    return Stream.of(modules.split(", "))
        .flatMap(module -> ModuleFiles.definitions(specDir.resolve(module + ".tla")).stream())
        .filter(definition -> isOfKind(definition.name(), kind) && !definition.description().isEmpty()).toList();
  }

  private boolean isOfKind(String name, String kind) {
    Boolean isInvariant = checked.get(name);
    return isInvariant != null && (kind.equals("properties") || isInvariant == kind.equals("invariants"));
  }

  private String table(List<Definition> properties) {
    boolean hasReasons = properties.stream().anyMatch(property -> property.description().contains(REASON));
    StringBuilder table = new StringBuilder(hasReasons
        ? "| property | meaning | why it holds |\n| --- | --- | --- |\n"
        : "| property | meaning |\n| --- | --- |\n");
    List<String> guarantees = new ArrayList<>();
    for (Definition property : properties) {
      String name = "`" + property.name() + "`";
      if (guaranteeCells.stream().anyMatch(cell -> cell.contains(name))) {
        guarantees.add(name);
      } else {
        table.append(row(name, property.description().replace("|", "\\|").replace(REASON, " | ")));
      }
    }
    if (!guarantees.isEmpty()) {
      table.append(row(String.join(", ", guarantees), "See [Guarantees](../concepts/guarantees.md)."));
    }
    return table.toString();
  }

  private static String row(String names, String cells) {
    return "| " + names + " | " + cells + " |\n";
  }
}
