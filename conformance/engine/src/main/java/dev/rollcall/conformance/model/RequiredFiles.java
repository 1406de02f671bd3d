package dev.rollcall.conformance.model;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Refuses a spec whose generated files are missing, if its manifest sets {@code filesMustBeIntact}. These files record
 * what was accepted, so a run without them would pass a weaker spec, and {@code --accept} could not list what changed.
 * Stateless.
 */
public final class RequiredFiles {
  public static final String COUNTEREXAMPLES = "mutants/counterexamples.json";
  /** The remedy for a damaged generated file. Writing it anew would lose the record of what was accepted. */
  public static final String RESTORE = "The file is generated: restore it from version control";

  private RequiredFiles() {}

  /** Returns the files in which {@code --accept} records its results for every manifest. */
  static List<Path> results(Path specDir) {
    return Stream.of(Pins.FILE, Claims.FILE, Definitions.FILE, COUNTEREXAMPLES).map(specDir::resolve).toList();
  }

  /** Requires the generated files of the engine, except for the witness traces. */
  static void requireIn(Path specDir) {
    List<Path> files = new ArrayList<>(results(specDir));
    files.add(specDir.resolve(EvidenceList.FILE));
    require(files);
  }

  /** @throws BadManifestException if any of the files is missing; the message lists all that are */
  public static void require(List<Path> files) {
    List<String> missing =
        files.stream().filter(file -> !Files.isRegularFile(file)).map(file -> file.normalize().toString()).toList();
    if (missing.isEmpty()) {
      return;
    }
    List<String> lines = new ArrayList<>(List.of("missing: " + String.join(" ", missing),
        "A run needs every generated file, because it compares its results with those that were accepted."));
    if (missing.stream().anyMatch(file -> file.endsWith(".cfg"))) {
      lines.add("For a new module, create its .cfg file with the line \"" + Configurations.COPY + "NAME\".");
    }
    lines
        .add("Restore a deleted file from version control, as with: git checkout HEAD -- " + String.join(" ", missing));
    throw new BadManifestException(lines);
  }
}
