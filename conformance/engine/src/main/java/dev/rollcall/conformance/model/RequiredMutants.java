package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.ConfigFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the properties that lack a mutant which {@link Manifest#propertiesNeedMutants} requires. Stateless. */
public final class RequiredMutants {
  private RequiredMutants() {}

  /**
   * Returns the properties of the models that need a mutant and have none, as {@code NAME (MODULE.tla)}. A mutant
   * counts only if it uses the property's module, because another module can define the same name.
   */
  public static List<String> propertiesWithoutMutant(Manifest manifest, List<Manifest.Model> models, Path specDir) {
    Configurations configurations = Configurations.in(specDir);
    Map<String, List<Path>> filesByRoot = new HashMap<>();
    List<String> missing = new ArrayList<>();
    for (String module : manifest.propertiesNeedMutants()) {
      Path file = specDir.resolve(module + ".tla");
      Predicate<Manifest.Configured> usesModule =
          entry -> filesByRoot.computeIfAbsent(entry.module(), root -> ModuleFiles.of(specDir, root)).contains(file);
      Set<String> checked = models.stream().filter(usesModule)
          .flatMap(model -> ConfigFile.of(configurations.text(model.cfg())).properties().stream())
          .collect(Collectors.toSet());
      Set<String> violated =
          manifest.mutants().stream().filter(usesModule).map(Manifest.Mutant::violates).collect(Collectors.toSet());
      ModuleFiles.definitions(file).stream().map(ModuleFiles.Definition::name)
          .filter(name -> checked.contains(name) && !violated.contains(name))
          .forEach(name -> missing.add(name + " (" + module + ".tla)"));
    }
    return missing;
  }
}
