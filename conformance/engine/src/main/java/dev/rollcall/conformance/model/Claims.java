package dev.rollcall.conformance.model;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Evaluator.Meaning;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/**
 * What a model claims: its properties, assumptions, fairness conditions and bounds, each with a hash of its
 * {@link Meaning}. An override in the configuration is a claim of its own. {@code claims.json} pins them: it lists, for
 * each claim and hash, the models that have it.
 *
 * @param hashes by claim, such as {@code INVARIANT TypeOK} or {@code CONSTANT Nodes}
 */
public record Claims(Map<String, String> hashes) {
  public static final String FILE = "claims.json";
  private static final int DIGITS = 12;

  /** @param config the text of the model's TLC configuration */
  public static Claims of(Meaning module, String config) {
    Map<String, String> hashes = new TreeMap<>(module.assumptions());
    ConfigSections.of(config).forEach((keyword, entries) -> entries.forEach((name, entry) -> {
      if (keyword.equals("SPECIFICATION")) {
        module.fairness().getOrDefault(name, Map.of()).forEach((text, hash) -> hashes.put("fairness " + text, hash));
      } else if (!Set.of("INIT", "NEXT", "ALIAS").contains(keyword)) {
        hashes.put(keyword.replaceFirst("IES$", "Y").replaceFirst("S$", "") + " " + name, ConfigFile.tokens(entry)
            .stream().map(MatchResult::group).map(word -> word + module.definitions().get(word)).toList().toString());
      }
    }));
    hashes.replaceAll((claim, hash) -> Hash.of(hash).substring(0, DIGITS));
    return new Claims(hashes);
  }

  /** Describes the constants that a configuration assigns but the module does not declare. TLC ignores them. */
  public static Stream<String> undeclared(Meaning module, String config) {
    return ConfigSections.of(config).getOrDefault("CONSTANTS", Map.of()).entrySet().stream()
        // "a = a" declares a model value, and "Op <- [M] Other" refers to another module.
        .filter(each -> !module.definitions().containsKey(each.getKey().replaceFirst(" ?\\(.*", ""))
            && !each.getValue().matches("(\\w+) ?= ?\\1|[^=]*(=|<-) ?\\[.*"))
        .map(each -> "the undeclared CONSTANT " + each.getKey());
  }

  /** Returns each claim that differs from the earlier version, prefixed with "changed", "dropped" or "new". */
  public List<String> since(Claims earlier) {
    return Stream.concat(earlier.hashes.keySet().stream(), hashes.keySet().stream()).distinct()
        .filter(claim -> !Objects.equals(hashes.get(claim), earlier.hashes.get(claim)))
        .map(claim -> (!hashes.containsKey(claim) ? "dropped "
            : earlier.hashes.containsKey(claim) ? "changed " : "new ") + claim)
        .sorted().toList();
  }

  /** Describes the changed claims, grouped by the models that they affect. The maps are keyed by model. */
  public static List<String> changes(Map<String, Claims> before, Map<String, Claims> now) {
    Map<String, List<String>> models = new TreeMap<>();
    Stream.concat(before.keySet().stream(), now.keySet().stream()).distinct().sorted()
        .forEach(model -> (!now.containsKey(model) ? List.of("dropped all claims")
            : !before.containsKey(model) ? List.of("new claims") : now.get(model).since(before.get(model)))
            .forEach(change -> models.computeIfAbsent(change, any -> new ArrayList<>()).add(model)));
    Map<String, String> alike = new TreeMap<>();
    models.forEach((change, names) -> alike.merge(String.join(", ", names), change, "%s; %s"::formatted));
    return alike.entrySet().stream().map(each -> each.getValue() + ", in " + each.getKey()).toList();
  }

  /** Returns the pinned claims by model; empty if the file does not exist. */
  public static Map<String, Claims> read(Path specDir) throws IOException {
    Map<String, Claims> all = new TreeMap<>();
    Pins.read(specDir.resolve(FILE), "verify --accept").forEachEntry((claim, hashes) -> hashes.forEachEntry(
        (hash, models) -> models.forEach(
            model -> all.computeIfAbsent(model.asText(), any -> new Claims(new TreeMap<>())).hashes.put(claim, hash))));
    return all;
  }

  public static void write(Path specDir, Map<String, Claims> byModel) throws IOException {
    Map<String, ObjectNode> all = new TreeMap<>();
    new TreeMap<>(byModel).forEach((model, claims) -> claims.hashes.forEach((claim, hash) -> all
        .computeIfAbsent(claim, any -> JsonNodeFactory.instance.objectNode()).withArrayProperty(hash).add(model)));
    Pins.write(specDir.resolve(FILE), JsonNodeFactory.instance.objectNode().setAll(all));
  }
}
