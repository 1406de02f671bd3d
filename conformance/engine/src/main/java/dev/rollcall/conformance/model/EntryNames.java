package dev.rollcall.conformance.model;

import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.tlc.ConfigFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the names in a manifest entry and its configuration with those in the text of its modules, without TLC. It
 * knows only the {@link Definition}s of the spec's own modules, so TLC must confirm a mismatch. An instance reads each
 * file once. Not thread-safe.
 */
public final class EntryNames {
  private static final List<String> FORMULAS = List.of("SPECIFICATION", "INIT", "NEXT", "CONSTRAINT",
      "ACTION_CONSTRAINT", "SYMMETRY", "VIEW", "ALIAS", "INVARIANTS", "PROPERTIES");
  private static final Pattern PLACEHOLDERS = Pattern.compile("\\([_,\\s]++\\)");
  private static final Pattern DECLARATION =
      Pattern.compile("\\b(EXTENDS|CONSTANTS?)\\s++((?:\\w++\\s*+,\\s*+)*+\\w++)");

  private final Path specDir;
  private final Configurations configurations;
  private final Map<String, Set<String>> definitionsByRoot = new HashMap<>();
  private final Map<String, Set<String>> constantsByModule = new HashMap<>();
  private final Map<List<String>, Boolean> matches = new HashMap<>();

  public EntryNames(Path specDir) {
    this.specDir = specDir;
    this.configurations = Configurations.in(specDir);
  }

  /** Returns whether the modules define each formula that the entry names, and it assigns each of their constants. */
  public boolean match(Manifest.Configured entry) {
    if (entry instanceof Manifest.Witness && !definitions(entry.module()).contains(entry.name())) {
      return false;
    }
    return matches.computeIfAbsent(List.of(entry.module(), entry.cfg()),
        _ -> match(entry.module(), configurations.text(entry.cfg())));
  }

  /** Returns whether the configuration of a mutant lists the property that it must violate. */
  public boolean listsProperty(Manifest.Mutant mutant) {
    return ConfigFile.of(configurations.text(mutant.cfg())).properties().contains(mutant.violates());
  }

  private boolean match(String module, String config) {
    Map<String, Map<String, String>> sections;
    try {
      sections = ConfigSections.of(config);
    } catch (IllegalArgumentException e) {
      return false;
    }
    Map<String, String> assigned = sections.getOrDefault("CONSTANTS", Map.of());
    Stream<String> overrides = assigned.values().stream().filter(entry -> entry.contains("<-"))
        .map(entry -> entry.replaceFirst(".*\\W", ""));
    Stream<String> formulas =
        FORMULAS.stream().flatMap(keyword -> sections.getOrDefault(keyword, Map.of()).keySet().stream());
    return Stream.concat(formulas, overrides).allMatch(definitions(module)::contains)
        && assigned.keySet().containsAll(constants(module));
  }

  private Set<String> definitions(String root) {
    return definitionsByRoot.computeIfAbsent(root, _ -> ModuleFiles.of(specDir, root).stream()
        .flatMap(file -> ModuleFiles.definitions(file).stream()).map(Definition::name).collect(Collectors.toSet()));
  }

  /** Returns the constants of a module and of those that it extends. An instance has none of its own. */
  private Set<String> constants(String module) {
    Set<String> constants = new HashSet<>();
    Set<String> known = constantsByModule.putIfAbsent(module, constants);
    if (known != null) {
      return known;
    }
    Path file = specDir.resolve(module + ".tla");
    String code = Files.isRegularFile(file) ? ModuleFiles.outline(file).significantText() : "";
    DECLARATION.matcher(PLACEHOLDERS.matcher(code).replaceAll("")).results().forEach(declared -> {
      for (String name : declared.group(2).split("\\s*,\\s*", -1)) {
        constants.addAll(declared.group(1).equals("EXTENDS") ? constants(name) : Set.of(name));
      }
    });
    return constants;
  }
}
