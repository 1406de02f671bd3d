package dev.rollcall.conformance.verify.answer;

import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.report.ReportPage.Excerpt;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Json;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Finds the comment, formula and place of properties, for the HTML report and the terminal. Stateless. */
public final class PropertyComments {
  private PropertyComments() {}

  /** @param place the file and line of the definition */
  record Comment(String text, String place) {}

  /**
   * Returns the comments by property. A property has several comments if several modules define its name.
   *
   * @param moduleOf finds the module of a model or proof
   */
  public static Map<String, Set<Comment>> of(JsonNode verdict, Path specDir,
      Function<String, Optional<String>> moduleOf) {
    Map<String, Set<Comment>> comments = new TreeMap<>();
    propertiesByModule(verdict, moduleOf).forEach((module, names) -> {
      for (Path file : ModuleFiles.of(specDir, module)) {
        for (Definition each : ModuleFiles.definitions(file)) {
          // Only the nearest definition counts: an instantiated module may use the same name.
          if (names.remove(each.name()) && !each.description().isEmpty()) {
            comments.computeIfAbsent(each.name(), _ -> new LinkedHashSet<>())
                .add(new Comment(each.description(), each.place()));
          }
        }
      }
    });
    return comments;
  }

  /** @param text the comment above the definition; may be empty */
  public record Statement(String text, Excerpt formula) {}

  /** Returns the nearest definition of a property, in the first of the modules that has one. */
  public static Optional<Statement> statementOf(String property, Path specDir, List<String> modules) {
    return definitionOf(property, specDir, modules).map(each -> new Statement(each.description(), excerpt(each)));
  }

  /** Returns a line that says where the violated property is defined; empty if the outcome violates no definition. */
  public static Optional<String> violationLine(Outcome outcome, TlcRun model) {
    return outcome instanceof Outcome.Violated violated
        ? violationLine(violated.property(), model.specDir(), List.of(model.rootModule())) : Optional.empty();
  }

  static Optional<String> violationLine(String property, Path specDir, List<String> modules) {
    return definitionOf(property, specDir, modules)
        .map(definition -> "Violated property: " + property + " (" + definition.place() + ")");
  }

  private static Optional<Definition> definitionOf(String property, Path specDir, List<String> modules) {
    return modules.stream().flatMap(module -> ModuleFiles.definition(specDir, module, property).stream()).findFirst();
  }

  public static Excerpt excerpt(Definition definition) {
    return new Excerpt(definition.module().toFile().getName().replace(".tla", ""), definition.start() + 1,
        definition.text());
  }

  private static Map<String, Set<String>> propertiesByModule(
      JsonNode verdict, Function<String, Optional<String>> moduleOf) {
    Map<String, Set<String>> properties = new TreeMap<>();
    for (String list : List.of("models", "proofs")) {
      for (JsonNode row : verdict.path(list)) {
        List<String> names = row.path("properties").valueStream()
            .map(property -> property.isObject() ? property.path("name") : property).map(Json::text).toList();
        moduleOf.apply(Json.text(row.path("name")))
            .ifPresent(module -> properties.computeIfAbsent(module, _ -> new HashSet<>()).addAll(names));
      }
    }
    return properties;
  }
}
