package dev.rollcall.tools.accept;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.tlc.ConfigFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Generates the manual's tables of properties from the comments above their definitions. A table follows a line such as
 * {@code <!-- Generated: the invariants of Locks, WaitQueue -->}, and has the properties that a model or proof checks.
 */
final class PropertyTables {
  static final String PAGE = "docs/reference/properties.md";
  private static final Pattern TABLE = Pattern.compile(
      "(<!-- Generated: the (invariants|step properties|properties) of ([\\w, ]+) -->)\\s*+(?:\\|.*+\\R)*+");
  /** Begins the part of a comment that goes into a third column. */
  private static final String REASON = " Why it holds: ";

  private final Path specDir;
  /** Whether each checked property is an invariant. */
  private final Map<String, Boolean> checked = new HashMap<>();

  PropertyTables(Path specDir, Manifest manifest) {
    this.specDir = specDir;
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

  private static String table(List<Definition> properties) {
    boolean hasReasons = properties.stream().anyMatch(property -> property.description().contains(REASON));
    StringBuilder table = new StringBuilder(hasReasons
        ? "| property | meaning | why it holds |\n| --- | --- | --- |\n"
        : "| property | meaning |\n| --- | --- |\n");
    for (Definition property : properties) {
      String cells = property.description().replace("|", "\\|").replace(REASON, " | ");
      table.append("| `").append(property.name()).append("` | ").append(cells).append(" |\n");
    }
    return table.toString();
  }
}
