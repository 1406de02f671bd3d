package dev.rollcall.tools.verify;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A copy of the specification with one model of 29 states. */
public final class TinyModel {
  private static final Path SPEC = Path.of("..", "..", "tla");
  private static final String CONFIG = """
      SPECIFICATION Spec
      CONSTANTS
        Nodes = {n1, n2}
        Processes = {n1, n2}
        NodeOf <- Self
        None = None
        Votes = 1
        Faults = {}
        MaxViewNumber = 1
        MaxTerm = 1
      CONSTRAINT Bounds
      SYMMETRY Symmetry
      INVARIANTS
        TypeOK
        NoSplitBrain
      """;
  static final String MODELS =
      """
          {"models": [
            {"name": "Tiny", "system": "membership", "module": "MCClusterMembership", "cfg": "Tiny.cfg", "set": "quick",
             "workers": 1, "distinct": 29, "transitions": 163, "actions": {}, "depth": 9, "covering": false, "about": "2 nodes",
             "liveness": false, "faults": true, "mutants": false, "digest": "", "specHash": ""}],
           "walks": [], "witnesses": [], "mutants": []}""";

  private TinyModel() {}

  public static Path write(Path directory) throws IOException {
    Files.createDirectory(directory);
    try (DirectoryStream<Path> modules = Files.newDirectoryStream(SPEC, "*.tla")) {
      for (Path module : modules) {
        Files.copy(module, directory.resolve(module.getFileName()));
      }
    }
    Files.writeString(directory.resolve("Tiny.cfg"), CONFIG);
    Files.writeString(directory.resolve("models.json"), MODELS);
    return directory;
  }
}
