package dev.rollcall.conformance.model;

import dev.rollcall.conformance.model.Manifest.Configured;
import dev.rollcall.conformance.model.Manifest.Model;
import dev.rollcall.conformance.model.Manifest.OfSystem;
import dev.rollcall.conformance.model.Manifest.Proof;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The part of a manifest that a run checks. It is selected by the names of systems and models; without any name,
 * everything is selected. A system's name selects all of its entries. A model's name selects the model, the entries
 * with the same module and configuration, and the proofs that cover it.
 *
 * @param names the selected systems and models
 * @param whole all entries
 * @param selected the entries that belong to the names, in every set
 */
public record Scope(List<String> names, Manifest whole, Manifest selected) {
  public Scope {
    names = names.stream().distinct().toList();
  }

  public static Scope all(Manifest manifest) {
    return new Scope(List.of(), manifest, manifest);
  }

  /** Selects the entries that belong to the names. An unknown name selects nothing; see {@link #namesIn}. */
  public static Scope of(List<String> names, Manifest manifest, Path specDir) {
    if (names.isEmpty()) {
      return all(manifest);
    }
    Owners owners = new Owners(manifest, specDir);
    List<Model> models = filter(manifest.models(),
        model -> names.contains(model.name()) || names.contains(model.system()));
    List<Model> named = filter(models, model -> names.contains(model.name()));
    Predicate<Configured> belongs = entry -> owners.of(entry).stream().anyMatch(names::contains)
        || named.stream().anyMatch(model -> model.module().equals(entry.module()) && model.cfg().equals(entry.cfg()));
    Predicate<Proof> coversAny = proof -> models.stream().map(Model::name).anyMatch(proof.covers()::contains);
    return new Scope(names, manifest, manifest.withEntries(models, filter(manifest.walks(), belongs),
        filter(manifest.witnesses(), belongs), filter(manifest.mutants(), belongs),
        filter(manifest.proofs(), coversAny.or(belongs))));
  }

  private static <T> List<T> filter(List<T> entries, Predicate<? super T> isKept) {
    return entries.stream().filter(isKept).toList();
  }

  /** Returns the names that select at least one model of the set: first the systems, and then the models. */
  public static List<String> namesIn(Manifest manifest, ModelSet set) {
    List<Model> models = manifest.modelsOf(set);
    return Stream.concat(models.stream().map(Model::system), models.stream().map(Model::name)).distinct().toList();
  }

  public boolean isAll() {
    return names.isEmpty();
  }

  /** Returns the systems that are selected as a whole. Only their models must cover every action and mutant. */
  public List<String> wholeSystems() {
    return filter(whole.systems(), system -> isAll() || names.contains(system));
  }

  /** Returns all entries of each system that is selected, wholly or in part. */
  public Manifest ofItsSystems(Path specDir) {
    return isAll() ? whole : of(selected.systems(), whole, specDir).selected();
  }

  /** Returns whether the manifest has an entry of this name that is not selected. */
  public boolean excludes(String entry) {
    return whole.entry(entry).isPresent() && selected.entry(entry).isEmpty();
  }

  /** Returns whether an edit of this module concerns the scope. */
  public boolean uses(Path module, Path specDir) {
    return isAll() || selected.entries().map(Configured::module).distinct()
        .anyMatch(root -> ModuleFiles.of(specDir, root).contains(module));
  }

  /** Describes each system that is left out, wholly or in part. */
  public List<String> leftOut() {
    return whole.systems().stream().filter(system -> !wholeSystems().contains(system))
        .map(system -> selected.systems().contains(system) ? system + " (other checks)" : system).toList();
  }

  /** Finds the systems that an entry belongs to. Proofs and mutants have no "system" field, so their modules decide. */
  private static final class Owners {
    private final Manifest manifest;
    private final Path specDir;
    private final Map<String, List<Path>> filesByModule = new HashMap<>();

    Owners(Manifest manifest, Path specDir) {
      this.manifest = manifest;
      this.specDir = specDir;
    }

    /**
     * Looks for systems that use the entry's module, and then for those that use its dependencies, nearest first. If
     * there are none, the entry belongs to all systems.
     */
    List<String> of(Configured entry) {
      return entry instanceof OfSystem declared ? List.of(declared.system())
          : files(entry).stream().map(this::ofModule).filter(systems -> !systems.isEmpty()).findFirst()
              .orElseGet(manifest::systems);
    }

    /**
     * Returns the systems that have a model with this root module or, if there are none, a model that depends on it.
     */
    private List<String> ofModule(Path module) {
      List<Model> using = filter(manifest.models(), model -> files(model).contains(module));
      List<Model> loading = filter(using, model -> files(model).get(0).equals(module));
      return (loading.isEmpty() ? using : loading).stream().map(Model::system).distinct().toList();
    }

    private List<Path> files(Configured entry) {
      return filesByModule.computeIfAbsent(entry.module(), module -> ModuleFiles.of(specDir, module));
    }
  }
}
