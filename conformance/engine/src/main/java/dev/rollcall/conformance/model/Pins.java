package dev.rollcall.conformance.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rollcall.conformance.tlc.RunStats;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The generated expectations of each model: counts, depth, the digest of its state graph and the hash of its spec. They
 * are in {@code pins.json}, by the name of the model. A model may instead have them in its entry of the manifest, where
 * they are then updated. Stateless.
 */
public final class Pins {
  public static final String FILE = "pins.json";
  static final List<String> FIELDS = List.of("distinct", "transitions", "depth", "digest", "specHash", "actions");

  /** The length of a line that is written, without its indentation. */
  private static final int WIDTH = 114;
  private static final Pattern STRING_OR_MARK = Pattern.compile("\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|[:,]");
  private static final JsonMapper JSON = new JsonMapper();

  private Pins() {}

  /** Returns the pins by model; none if there is no file. */
  static ObjectNode read(Path specDir) throws IOException {
    Path file = specDir.resolve(FILE);
    String remedy = ". The file is generated: restore it, or delete it and run check --pin";
    try {
      JsonNode all = Files.exists(file) ? JSON.readTree(TextFile.read(file)) : JSON.createObjectNode();
      if (all instanceof ObjectNode byModel) {
        return byModel;
      }
      throw new BadManifestException(file, "is not a JSON object" + remedy);
    } catch (JsonProcessingException e) {
      throw new BadManifestException(file,
          "line " + e.getLocation().getLineNr() + ": " + e.getOriginalMessage() + remedy);
    }
  }

  static boolean areIn(JsonNode entry) {
    return FIELDS.stream().anyMatch(entry::has);
  }

  /**
   * Records what TLC found for a model, and drops the pins of models that the manifest no longer lists.
   *
   * @return the file that was written
   * @throws BadManifestException if the manifest does not list the model
   */
  public static Path write(Path specDir, ModelCheck.Result found) throws IOException {
    Path manifest = specDir.resolve(Manifest.FILE);
    String text = TextFile.read(manifest);
    String name = found.model().name();
    ManifestReader.Entry entry = ManifestReader.entries(text, new ArrayList<>()).stream()
        .filter(listed -> listed.list().equals("models") && listed.name().equals(name)).findFirst()
        .orElseThrow(() -> new BadManifestException(manifest, "has no model " + name));
    if (areIn(entry.fields())) {
      String updated = lines(updated(entry.fields(), specDir, found));
      return replace(manifest, text.substring(0, entry.start()) + updated + text.substring(entry.end()));
    }
    ObjectNode all = read(specDir);
    all.set(name, updated(all.get(name) instanceof ObjectNode old ? old : JSON.createObjectNode(), specDir, found));
    List<String> models = new ArrayList<>();
    for (String model : Manifest.modelsNamedIn(specDir)) {
      if (all.has(model)) {
        models.add("  " + JSON.writeValueAsString(model) + ":\n    " + lines(all.get(model)));
      }
    }
    return replace(specDir.resolve(FILE), "{\n" + String.join(",\n", models) + "\n}\n");
  }

  private static ObjectNode updated(ObjectNode pins, Path specDir, ModelCheck.Result found) {
    RunStats stats = found.result().stats();
    pins.put("distinct", stats.distinct()).put("transitions", stats.transitions())
        .put("depth", found.model().workers() == 1 ? stats.depth() : 0);
    found.digest().ifPresent(
        digest -> pins.put("digest", digest.toString()).put("specHash", found.model().specHash(specDir)));
    return pins.set("actions", JSON.valueToTree(found.taken()));
  }

  /** Atomic, so that an interrupted run leaves the old file or the new one. */
  private static Path replace(Path file, String text) throws IOException {
    Path written = Files.writeString(file.resolveSibling("." + file.getFileName()), text);
    return Files.move(written, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Returns an object on lines of at most 120 characters with their indentation, broken between its fields. */
  private static String lines(JsonNode entry) throws IOException {
    String fields = STRING_OR_MARK.matcher(JSON.writeValueAsString(entry)).replaceAll(part -> switch (part.group()) {
      case ":" -> ": ";
      case "," -> ",\n";
      default -> Matcher.quoteReplacement(part.group());
    });
    StringBuilder lines = new StringBuilder();
    int length = 0;
    for (String field : fields.lines().toList()) {
      boolean fits = length + 1 + field.length() <= WIDTH;
      lines.append(length == 0 ? "" : fits ? " " : "\n     ").append(field);
      length = field.length() + (fits && length > 0 ? length + 1 : 0);
    }
    return lines.toString();
  }
}
