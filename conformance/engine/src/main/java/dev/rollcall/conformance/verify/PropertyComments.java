package dev.rollcall.conformance.verify;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.ModuleFiles.Definition;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Finds the comments that describe the properties of a verdict, for the report. Stateless. */
final class PropertyComments {
  private PropertyComments() {}

  /** @param place the file and line of the definition */
  record Comment(String text, String place) {}

  /**
   * Returns the comments by property. A name has several if different modules define it.
   *
   * @param moduleOf finds the module of a model or proof
   */
  static Map<String, Set<Comment>> of(JsonNode verdict, Path specDir, Function<String, Optional<String>> moduleOf) {
    Map<String, Set<Comment>> comments = new TreeMap<>();
    propertiesByModule(verdict, moduleOf).forEach((module, names) -> {
      for (Path file : ModuleFiles.of(specDir, module)) {
        for (Definition each : ModuleFiles.definitions(file)) {
          // Only the nearest definition counts: an instantiated module may use the same name.
          if (names.remove(each.name()) && !each.description().isEmpty()) {
            comments.computeIfAbsent(each.name(), any -> new LinkedHashSet<>())
                .add(new Comment(each.description(), file.getFileName() + ", line " + (each.start() + 1)));
          }
        }
      }
    });
    return comments;
  }

  private static Map<String, Set<String>> propertiesByModule(
      JsonNode verdict, Function<String, Optional<String>> moduleOf) {
    Map<String, Set<String>> properties = new TreeMap<>();
    for (String list : List.of("models", "proofs")) {
      for (JsonNode row : verdict.path(list)) {
        List<String> names = row.path("properties").valueStream()
            .map(property -> property.isObject() ? property.path("name") : property).map(JsonNode::asText).toList();
        moduleOf.apply(row.path("name").asText())
            .ifPresent(module -> properties.computeIfAbsent(module, any -> new HashSet<>()).addAll(names));
      }
    }
    return properties;
  }
}
