package dev.rollcall.conformance.mutate;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.RequiredFiles;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Outcome.Counterexample;
import dev.rollcall.conformance.trace.Json;
import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores a counterexample for each spec mutant, so that TLC need not search again. Every run replays the counterexample
 * with and without the mutation, so a stale or wrong one never kills a mutant. Immutable.
 */
public final class StoredCounterexamples {
  private static final JsonMapper JSON = Json.mapper();

  private final Path file;
  private final Map<String, List<String>> steps;

  private StoredCounterexamples(Path file, Map<String, List<String>> steps) {
    this.file = file;
    this.steps = steps;
  }

  /**
   * Reads the stored counterexamples of a spec. A missing file counts as empty.
   *
   * @throws BadManifestException if the file is damaged
   */
  public static StoredCounterexamples read(Path specDir) throws IOException {
    Path file = specDir.resolve(RequiredFiles.COUNTEREXAMPLES);
    String remedy = ". " + RequiredFiles.RESTORE;
    try {
      Map<String, List<String>> steps =
          Files.exists(file) ? JSON.readValue(TextFile.read(file), new TypeReference<>() {}) : Map.of();
      if (steps == null || steps.values().stream().anyMatch(route -> route == null || route.contains(null))) {
        throw new BadManifestException(file, "null is not a list of steps" + remedy);
      }
      return new StoredCounterexamples(file, steps);
    } catch (JacksonException e) {
      throw new BadManifestException(file, Json.line(e) + "expected a list of steps for each mutant's name" + remedy);
    }
  }

  public Path file() {
    return file;
  }

  /** Returns the names of the mutants that have a counterexample, sorted. */
  public List<String> mutants() {
    return steps.keySet().stream().sorted().toList();
  }

  public Optional<List<String>> of(String mutant) {
    return Optional.ofNullable(steps.get(mutant));
  }

  /**
   * Writes the file, one line for each mutant.
   *
   * @param found new counterexamples, which replace the stored ones
   * @param mutants the names of all existing mutants; entries for other names are dropped
   */
  public void write(Map<String, Counterexample> found, Collection<String> mutants) throws IOException {
    Map<String, List<String>> routes = new TreeMap<>();
    found.forEach((mutant, counterexample) -> routes.put(mutant, steps(counterexample)));
    writeSteps(routes, mutants);
  }

  /** Converts a counterexample to its stored form, a list of step names. */
  public static List<String> steps(Counterexample found) {
    return Stream.concat(TraceState.steps(found.steps()).stream(),
        found.loopLabel().map(ActionLabel::step).stream()).toList();
  }

  /** Like {@link #write}, but takes each counterexample as the step names from {@link #steps(Counterexample)}. */
  public void writeSteps(Map<String, List<String>> found, Collection<String> mutants) throws IOException {
    Map<String, List<String>> all = new TreeMap<>(steps);
    all.putAll(found);
    all.keySet().retainAll(mutants);
    StringJoiner text = new StringJoiner(",\n", "{\n", "\n}\n");
    for (Map.Entry<String, List<String>> entry : all.entrySet()) {
      text.add("  " + JSON.writeValueAsString(entry.getKey()) + ": " + JSON.writeValueAsString(entry.getValue()));
    }
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text.toString());
  }
}
