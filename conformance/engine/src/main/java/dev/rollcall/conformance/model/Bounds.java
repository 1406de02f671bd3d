package dev.rollcall.conformance.model;

import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;

/**
 * Reads the values of a model's constants and other bounds as text, without TLC. Where the configuration names a
 * definition, its text is part of the value if it has only one line. An instance reads each file once. Not thread-safe.
 */
public final class Bounds {
  private static final List<String> DEFINED = List.of("CONSTRAINT", "ACTION_CONSTRAINT", "SYMMETRY", "VIEW");

  private final Path specDir;
  private final Configurations configurations;
  private final Map<String, List<Definition>> definitionsByRoot = new HashMap<>();

  public Bounds(Path specDir) {
    this.specDir = specDir;
    this.configurations = Configurations.in(specDir);
  }

  /** Lists the constants, constraints, SYMMETRY and VIEW of a run that TLC has loaded, as they are written. */
  public static List<String> asWritten(TlcRun run) {
    Map<String, Map<String, String>> sections;
    try {
      sections = ConfigSections.of(ConfigFile.text(run.configFile()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + run.configFile(), e);
    }
    List<String> bounds = new ArrayList<>();
    // A model value such as None = None bounds nothing.
    sections.getOrDefault("CONSTANTS", Map.of()).values().stream().filter(entry -> !entry.matches("(\\w+) ?= ?\\1"))
        .forEach(bounds::add);
    DEFINED.stream().filter(keyword -> run.usesSymmetry() || !keyword.equals("SYMMETRY")).forEach(
        keyword -> sections.getOrDefault(keyword, Map.of()).keySet().forEach(name -> bounds.add(keyword + " " + name)));
    return bounds;
  }

  /** Returns the values by {@linkplain Claims claim}, such as {@code CONSTANT Nodes}. */
  public Map<String, String> of(Manifest.Configured entry) {
    return of(entry.module(), configurations.text(entry.cfg()));
  }

  /** @param config the text of a TLC configuration of the module */
  Map<String, String> of(String module, String config) {
    Map<String, String> values = new HashMap<>();
    Map<String, Map<String, String>> sections = ConfigSections.of(config);
    sections.getOrDefault("CONSTANTS", Map.of()).forEach((name, entry) -> {
      String assignment = entry.substring(name.length()).strip();
      String value = ConfigFile.tokens(assignment.replaceFirst("=|<-", "")).stream().map(MatchResult::group)
          .map(token -> token.equals(",") ? ", " : token).collect(Collectors.joining());
      values.put("CONSTANT " + name, assignment.startsWith("=") ? value : line(module, value).orElse(value));
    });
    for (String keyword : DEFINED) {
      sections.getOrDefault(keyword, Map.of()).keySet().forEach(name -> line(module, name)
          .ifPresent(line -> values.put(keyword + " " + name, body(line))));
    }
    return values;
  }

  /** Returns the text of a definition without comments; empty if it has several lines. */
  private Optional<String> line(String module, String name) {
    return definitionsByRoot.computeIfAbsent(module, this::definitions).stream()
        .filter(definition -> definition.name().equals(name)).findFirst()
        .filter(definition -> definition.end() == definition.start() + 1)
        .map(definition -> oneLine(definition.code().get(definition.start())));
  }

  /** Returns the code of a definition as it appears in the value of a constant. */
  public static String oneLine(String code) {
    return code.strip().replaceAll("\\s+", " ");
  }

  /** Returns the part of such a line that is the value of a constraint, a VIEW or a SYMMETRY. */
  public static String body(String line) {
    return line.replaceFirst(".*?==", "").strip();
  }

  private List<Definition> definitions(String root) {
    return ModuleFiles.of(specDir, root).stream().flatMap(file -> ModuleFiles.definitions(file).stream()).toList();
  }
}
