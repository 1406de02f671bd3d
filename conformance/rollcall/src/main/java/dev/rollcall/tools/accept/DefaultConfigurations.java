package dev.rollcall.tools.accept;

import dev.rollcall.conformance.model.Configurations;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.tlc.ConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Generates each {@code MODULE.cfg}, which stock TLC reads: a copy of the model that the file's first line names. */
public final class DefaultConfigurations {
  static final String MARK = "\\* Copy of model ";

  private DefaultConfigurations() {}

  /** Returns the up-to-date text of each default configuration that copies a model of the manifest. */
  public static Map<Path, String> of(Path specDir, Manifest manifest) throws IOException {
    Configurations configurations = Configurations.in(specDir);
    Map<Path, String> texts = new LinkedHashMap<>();
    for (Path file : files(specDir, manifest)) {
      original(file, manifest).ifPresent(model -> texts.put(file, copy(model, configurations)));
    }
    return texts;
  }

  /** Returns the default configuration of each module that has a model, whether or not the file exists. */
  public static List<Path> files(Path specDir, Manifest manifest) {
    return manifest.models().stream().map(model -> specDir.resolve(model.module() + ".cfg")).distinct().toList();
  }

  /** Returns the model that a file copies; empty if the file is missing or names no model of the manifest. */
  public static Optional<Manifest.Model> original(Path file, Manifest manifest) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    return ConfigFile.text(file).lines().findFirst().filter(line -> line.startsWith(MARK))
        .flatMap(line -> manifest.model(line.substring(MARK.length())));
  }

  private static String copy(Manifest.Model model, Configurations configurations) {
    String copy = MARK + model.name() + "\n\\* " + model.about() + "\n\\* Generated: see README.md.\n"
        + configurations.text(model.cfg()).stripTrailing() + "\n";
    // Stock TLC checks for deadlock by default. The engine does not, because a model may stop at its bounds.
    return ConfigFile.of(copy).keywords().contains("CHECK_DEADLOCK") ? copy : copy + "CHECK_DEADLOCK FALSE\n";
  }
}
