package dev.rollcall.conformance.verify.plan;

import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.model.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The edits of the spec since its results were last accepted, limited to the run's scope.
 *
 * @param changes the edited definitions
 * @param rootModules the root modules of the models whose modules or configuration were edited
 */
public record SpecEdits(Path specDir, List<Change> changes, Set<String> rootModules) {
  public static SpecEdits in(Scope scope, ModelSet set, Path specDir) throws IOException {
    List<Change> changes =
        Definitions.changed(specDir).stream().filter(change -> scope.uses(change.module(), specDir)).toList();
    Set<String> rootModules = scope.selected().modelsOf(set).stream()
        .filter(model -> !model.specHash().equals(Pins.STALE) && model.isEdited(specDir))
        .map(Manifest.Model::module).collect(Collectors.toSet());
    return new SpecEdits(specDir, changes, rootModules);
  }

  public boolean exist() {
    return !changes.isEmpty() || !rootModules.isEmpty();
  }

  /**
   * Returns whether the edits may affect a root module. If there are edits but no definition has changed, as after a
   * change of configuration, they may affect every module.
   */
  public boolean mayAffect(String module) {
    return exist() && (changes.isEmpty() || rootModules.contains(module) || changeDefinitionsOf(module));
  }

  /** Returns whether the module, or one that it uses, has an edited definition. */
  public boolean changeDefinitionsOf(String module) {
    return changes.stream().map(Change::module).anyMatch(ModuleFiles.of(specDir, module)::contains);
  }
}
