package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Pins which witnesses a {@link SimulationStage} does not reach, so that it must keep reaching all others. The file
 * lies beside the traces, with one name per line. Without it, nothing is compared.
 */
final class MissedWitnesses {
  /** The subject of all problems. No entry of a manifest has this name. */
  static final String SUBJECT = "reached witnesses";

  private final String stage;
  private final Scope scope;
  private final Map<String, String> missed;
  private final Path file;
  private final SortedSet<String> pinned = new TreeSet<>();

  /** @param missed the first step that was not taken, by witness */
  MissedWitnesses(Path tracesDir, String stage, Scope scope, Map<String, String> missed) throws IOException {
    this.stage = stage;
    this.scope = scope;
    this.missed = missed;
    this.file = tracesDir.resolve("missed-by-" + stage + ".txt");
    if (Files.exists(file)) {
      TextFile.lines(file).stream().map(String::strip).filter(line -> !line.isEmpty()).forEach(pinned::add);
    }
  }

  List<Problem> differences() {
    if (!Files.exists(file)) {
      return List.of();
    }
    List<String> texts = new ArrayList<>();
    for (Manifest.Witness witness : scope.selected().witnesses()) {
      String name = witness.name();
      if (missed.containsKey(name) && !pinned.contains(name)) {
        texts.add(stage + ": the witness " + name + " is not reached; it stops at " + missed.get(name));
      } else if (!missed.containsKey(name) && pinned.contains(name)) {
        texts.add(stage + ": the witness " + name + " is now reached");
      }
    }
    return Problem.Kind.OUTDATED.of(SUBJECT, texts);
  }

  /** Rewrites the file if it is outdated, and then returns it. Witnesses outside the scope keep their lines. */
  List<Path> accept() throws IOException {
    SortedSet<String> names = new TreeSet<>(missed.keySet());
    pinned.stream().filter(scope::excludes).forEach(names::add);
    return names.equals(pinned) ? List.of()
        : List.of(Files.writeString(file, names.stream().map(name -> name + "\n").collect(Collectors.joining())));
  }
}
