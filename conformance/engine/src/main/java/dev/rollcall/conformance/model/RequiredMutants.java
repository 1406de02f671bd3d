package dev.rollcall.conformance.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The spec mutants that a manifest must have, as two of its optional fields declare. They are not components of
 * {@link Manifest}, which is a released record.
 *
 * @param ofGuards whether every guard needs a mutant, and not only those of edited actions. The deletion of any other
 *     mutant must then be accepted
 * @param modules the modules in which each property that a model checks needs a mutant that violates it
 */
public record RequiredMutants(boolean ofGuards, List<String> modules) {
  static final String GUARDS = "guardsNeedMutants";
  static final String PROPERTIES = "propertiesNeedMutants";

  /** Reads the fields of a valid manifest. */
  public static RequiredMutants in(Path specDir) throws IOException {
    JsonNode manifest = new JsonMapper().readTree(TextFile.read(specDir.resolve(Manifest.FILE)));
    return new RequiredMutants(manifest.path(GUARDS).asBoolean(),
        manifest.path(PROPERTIES).valueStream().map(JsonNode::asText).toList());
  }

  /** Returns whether the value of {@link #PROPERTIES} is absent, or is a list of the directory's modules. */
  static boolean listsModules(JsonNode field, Path specDir) {
    return field.isMissingNode() || (field.isArray()
        && field.valueStream().allMatch(module -> Files.isRegularFile(specDir.resolve(module.asText() + ".tla"))));
  }

  /**
   * Returns the properties of the models that need a mutant and have none, as {@code NAME (MODULE.tla)}. A mutant
   * counts only if it uses the property's module, because another module can define the same name.
   */
  public List<String> propertiesWithoutMutant(List<Manifest.Model> models, List<Manifest.Mutant> mutants,
      Path specDir) {
    Configurations configurations = Configurations.in(specDir);
    Map<String, List<Path>> filesByRoot = new HashMap<>();
    List<String> missing = new ArrayList<>();
    for (String module : modules) {
      Path file = specDir.resolve(module + ".tla");
      Predicate<Manifest.Configured> usesModule =
          entry -> filesByRoot.computeIfAbsent(entry.module(), root -> ModuleFiles.of(specDir, root)).contains(file);
      Set<String> checked = models.stream().filter(usesModule)
          .flatMap(model -> ConfigFile.of(configurations.text(model.cfg())).properties().stream())
          .collect(Collectors.toSet());
      Set<String> violated =
          mutants.stream().filter(usesModule).map(Manifest.Mutant::violates).collect(Collectors.toSet());
      ModuleFiles.definitions(file).stream().map(ModuleFiles.Definition::name)
          .filter(name -> checked.contains(name) && !violated.contains(name))
          .forEach(name -> missing.add(name + " (" + module + ".tla)"));
    }
    return missing;
  }
}
