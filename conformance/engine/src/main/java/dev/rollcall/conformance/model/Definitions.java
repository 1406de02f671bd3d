package dev.rollcall.conformance.model;

import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.trace.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Maintains {@code definitions.json}, which stores a hash of each TLA+ definition and of each mutant's text. The hashes
 * are recorded when the user accepts a spec change, so they reveal later edits. They affect messages, the order
 * of the checks and which mutants are loaded, but never whether a check passes. Stateless.
 */
public final class Definitions {
  public static final String FILE = "definitions.json";
  private static final int DIGITS = 6;
  private static final String MUTANTS = "mutants";

  private Definitions() {}

  /**
   * A definition that differs from its accepted version.
   *
   * @param text the definition's name with its location or the kind of change, for display
   * @param accepted the recorded hash; empty for a new definition
   */
  public record Change(Path module, String name, String text, String accepted) {
    public boolean isNew() {
      return accepted.isEmpty();
    }

    /** Returns whether this version of the module's definitions has the accepted text. */
    public boolean isAcceptedIn(List<Definition> version) {
      return hashes(version).path(name).asString().equals(accepted);
    }
  }

  /** Returns the definitions that were changed, added or removed. Returns an empty list if no hashes are recorded. */
  public static List<Change> changed(Path specDir) throws IOException {
    return changed(specDir, ModuleFiles.in(specDir));
  }

  /** Like {@link #changed(Path)}, but reads only the given modules. */
  public static List<Change> changed(Path specDir, List<Path> modules) throws IOException {
    List<Change> changes = new ArrayList<>();
    if (Files.exists(specDir.resolve(FILE))) {
      ObjectNode accepted = Pins.readObject(specDir.resolve(FILE));
      for (Path module : modules) {
        String file = String.valueOf(module.getFileName());
        JsonNode before = accepted.path(file);
        List<Definition> definitions = ModuleFiles.definitions(module);
        ObjectNode now = hashes(definitions);
        definitions.stream().filter(each -> !now.get(each.name()).equals(before.get(each.name())))
            .forEach(each -> changes.add(new Change(module, each.name(), each.name() + " ("
                + (before.has(each.name()) ? "" : "new, ") + each.place() + ")",
                Json.text(before.path(each.name())))));
        before.properties().stream().filter(each -> !now.has(each.getKey()))
            .forEach(each -> changes.add(
                new Change(module, each.getKey(), each.getKey() + " (removed)", Json.text(each.getValue()))));
      }
    }
    return changes;
  }

  /** Returns the mutants whose text is new or differs from the recorded one. */
  public static List<Manifest.Mutant> edited(List<Manifest.Mutant> mutants, Path specDir) throws IOException {
    JsonNode accepted = Pins.readObject(specDir.resolve(FILE)).path(MUTANTS);
    return mutants.stream().filter(each -> !Json.text(accepted.path(each.name())).equals(hash(each, specDir))).toList();
  }

  private static String hash(Manifest.Mutant mutant, Path specDir) {
    return Hash.of(mutant.module(), mutant.in(), mutant.drops().isEmpty() ? mutant.file(specDir) : mutant.drops())
        .substring(0, DIGITS);
  }

  /** Records the hashes of the current definitions and mutants, and returns the file. */
  public static Path write(Path specDir) throws IOException {
    ObjectNode all = JsonNodeFactory.instance.objectNode();
    ModuleFiles.in(specDir)
        .forEach(module -> all.set(String.valueOf(module.getFileName()), hashes(ModuleFiles.definitions(module))));
    ObjectNode mutants = all.putObject(MUTANTS);
    Manifest.readIgnoringUnlisted(specDir).mutants().forEach(each -> mutants.put(each.name(), hash(each, specDir)));
    return Pins.write(specDir.resolve(FILE), all);
  }

  private static ObjectNode hashes(List<Definition> definitions) {
    ObjectNode hashes = JsonNodeFactory.instance.objectNode();
    definitions.forEach(each -> {
      String code = String.join("", each.code().subList(each.start(), each.end())).replaceAll("\\s", "");
      hashes.put(each.name(), Hash.of(hashes.path(each.name()).asString() + code).substring(0, DIGITS));
    });
    return hashes;
  }
}
