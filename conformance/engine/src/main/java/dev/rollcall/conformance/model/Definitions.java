package dev.rollcall.conformance.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A hash of each definition as it was last accepted, in {@code definitions.json}. It names what an edit has changed and
 * decides what is checked first. No pass rests on it. Stateless.
 */
public final class Definitions {
  public static final String FILE = "definitions.json";
  private static final int DIGITS = 6;

  private Definitions() {}

  /** @param text the name and what happened to it, for people */
  public record Change(Path module, String name, String text) {}

  /** Returns the definitions that were changed, added or removed; none if the spec was never accepted. */
  public static List<Change> changed(Path specDir) throws IOException {
    List<Change> changes = new ArrayList<>();
    if (Files.exists(specDir.resolve(FILE))) {
      ObjectNode accepted = Pins.read(specDir.resolve(FILE), "verify --accept");
      for (Path module : modules(specDir)) {
        String file = String.valueOf(module.getFileName());
        JsonNode before = accepted.path(file);
        ObjectNode now = hashes(module);
        ModuleFiles.definitions(module).stream().filter(each -> !now.get(each.name()).equals(before.get(each.name())))
            .forEach(each -> changes.add(new Change(module, each.name(), each.name() + " ("
                + (before.has(each.name()) ? "" : "new, ") + file + ", line " + (each.start() + 1) + ")")));
        before.properties().stream().filter(each -> !now.has(each.getKey()))
            .forEach(each -> changes.add(new Change(module, each.getKey(), each.getKey() + " (removed)")));
      }
    }
    return changes;
  }

  /** Records the definitions as they are now, and returns the file. */
  public static Path write(Path specDir) throws IOException {
    ObjectNode all = JsonNodeFactory.instance.objectNode();
    modules(specDir).forEach(module -> all.set(String.valueOf(module.getFileName()), hashes(module)));
    return Pins.write(specDir.resolve(FILE), all);
  }

  private static ObjectNode hashes(Path module) {
    ObjectNode hashes = JsonNodeFactory.instance.objectNode();
    ModuleFiles.definitions(module).forEach(each -> hashes.put(each.name(), Hash.of(
        hashes.path(each.name()).asText() + each.text().replaceAll("(?s:\\(\\*.*?\\*\\))|\\\\\\*.*|\\s", ""))
        .substring(0, DIGITS)));
    return hashes;
  }

  private static List<Path> modules(Path specDir) throws IOException {
    try (Stream<Path> files = Files.list(specDir)) {
      return files.filter(file -> file.toString().endsWith(".tla") && Files.isRegularFile(file)).sorted().toList();
    }
  }
}
