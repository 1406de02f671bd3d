package dev.rollcall.conformance.model;

import dev.rollcall.conformance.trace.Json;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes pins. A pin is the recorded result that a model must reproduce: counts, depth, state graph digest
 * and spec hash. Pins are stored by model name in {@code pins.json}. If a manifest entry contains its pin itself, the
 * pin is updated there. Stateless.
 */
public final class Pins {
  public static final String FILE = "pins.json";
  /** The {@code specHash} that marks outdated results: the user accepted a spec change without rerunning the model. */
  public static final String STALE = "stale";
  static final List<String> FIELDS =
      List.of("distinct", "transitions", "depth", "digest", "specHash", "actions", "duplicates");

  /** Maximum length of a written line, excluding its indentation. */
  private static final int WIDTH = 114;
  private static final Pattern STRING_OR_MARK = Pattern.compile("\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|[:,]");
  private static final JsonMapper JSON = Json.mapper();

  private Pins() {}

  /** Returns the expected results by model name; empty if the file does not exist. */
  static ObjectNode read(Path specDir) throws IOException {
    return readObject(specDir.resolve(FILE));
  }

  /** Reads a generated file that holds a JSON object; empty if the file does not exist. */
  static ObjectNode readObject(Path file) throws IOException {
    return Files.exists(file) ? parseObject(file, TextFile.read(file)) : JSON.createObjectNode();
  }

  /** Parses a version of a generated file that holds a JSON object. */
  static ObjectNode parseObject(Path file, String text) {
    String remedy = ". " + RequiredFiles.RESTORE;
    try {
      if (JSON.readTree(text) instanceof ObjectNode byModel) {
        return byModel;
      }
      throw new BadManifestException(file, "is not a JSON object" + remedy);
    } catch (JacksonException e) {
      throw new BadManifestException(file, Json.line(e) + Json.problem(e) + remedy);
    }
  }

  static boolean areIn(JsonNode entry) {
    return FIELDS.stream().anyMatch(entry::has);
  }

  /**
   * Records TLC's results for a model. Also deletes the results of models that are no longer in the manifest.
   *
   * @return the file that was written
   * @throws BadManifestException if the manifest does not list the model
   */
  public static Path write(Path specDir, ModelCheck.Result found) throws IOException {
    return write(specDir, found.model().name(), found.pin());
  }

  /** Records a model's expected results. Keeps the old state graph digest if the new results lack one. */
  public static Path write(Path specDir, String model, Pin pin) throws IOException {
    return update(specDir, "models", model, fields -> {
      fields.put("distinct", pin.distinct()).put("transitions", pin.transitions()).put("depth", pin.depth());
      if (!pin.digest().isEmpty()) {
        fields.put("digest", pin.digest()).put("specHash", pin.specHash()).remove("duplicates");
      }
      fields.set("actions", JSON.valueToTree(pin.actions()));
      if (!pin.duplicates().isEmpty()) {
        fields.set("duplicates", JSON.valueToTree(pin.duplicates()));
      }
    });
  }

  /** Marks a model's expected results as stale, so that a difference from them causes only a warning. */
  public static Path markStale(Path specDir, String model) throws IOException {
    return update(specDir, "models", model, fields -> fields.put("specHash", STALE));
  }

  /** Records in the manifest how many states the trace of a witness has. */
  public static Path writeDepth(Path specDir, String witness, int depth) throws IOException {
    return update(specDir, "witnesses", witness, fields -> fields.put("depth", depth));
  }

  private static Path update(Path specDir, String list, String name, Consumer<ObjectNode> change) throws IOException {
    Path manifest = specDir.resolve(Manifest.FILE);
    String text = TextFile.read(manifest);
    ManifestReader.Entry entry = Json.call(() -> ManifestReader.entries(text, new ArrayList<>())).stream()
        .filter(listed -> listed.list().equals(list) && listed.name().equals(name)).findFirst()
        .orElseThrow(() -> new BadManifestException(manifest, "has no model " + name));
    if (areIn(entry.fields())) {
      change.accept(entry.fields());
      return replace(manifest, text.substring(0, entry.start()) + lines(entry.fields()) + text.substring(entry.end()));
    }
    ObjectNode all = read(specDir);
    change.accept(all.get(name) instanceof ObjectNode old ? old : all.putObject(name));
    ObjectNode listed = JSON.createObjectNode();
    Manifest.modelsNamedIn(specDir).stream().filter(all::has).forEach(model -> listed.set(model, all.get(model)));
    return write(specDir.resolve(FILE), listed);
  }

  /** Writes a JSON object of objects. Each key has its own line, followed by its value, wrapped to the line width. */
  static Path write(Path file, ObjectNode all) throws IOException {
    List<String> entries = new ArrayList<>();
    for (Map.Entry<String, JsonNode> entry : all.properties()) {
      entries.add("  " + JSON.writeValueAsString(entry.getKey()) + ":\n    " + lines(entry.getValue()));
    }
    return replace(file, "{\n" + String.join(",\n", entries) + "\n}\n");
  }

  /** Replaces a file atomically, so that an interrupted run leaves either the old or the new contents. */
  static Path replace(Path file, String text) throws IOException {
    Path written = Files.writeString(file.resolveSibling("." + file.getFileName()), text);
    return Files.move(written, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /**
   * Formats a JSON object, wrapped between fields to 120 columns including the indentation. The spec hash has a line of
   * its own, because every edit changes it, and would otherwise move the line breaks after it.
   */
  private static String lines(JsonNode entry) {
    String fields = STRING_OR_MARK.matcher(JSON.writeValueAsString(entry)).replaceAll(part -> switch (part.group()) {
      case ":" -> ": ";
      case "," -> ",\n";
      default -> Matcher.quoteReplacement(part.group());
    });
    StringBuilder lines = new StringBuilder();
    int length = 0;
    for (String field : fields.lines().toList()) {
      boolean isHash = field.startsWith("\"specHash\":");
      boolean fits = !isHash && length + 1 + field.length() <= WIDTH;
      lines.append(length == 0 ? "" : fits ? " " : "\n     ").append(field);
      length = isHash ? WIDTH : field.length() + (fits && length > 0 ? length + 1 : 0);
    }
    return lines.toString();
  }
}
