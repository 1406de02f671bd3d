package dev.rollcall.tools.accept;

import dev.rollcall.conformance.model.Configurations;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.tlc.ConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generates each {@code MODULE.cfg}, which stock TLC reads: a copy of the model that the file's first line names.
 *
 * <p>If the model inherits the theorems of a module {@code M} that defines {@code MConclusion}, the copy also checks
 * that formula. Stock TLC then checks a property that is added to the theorem before the copy is written again.
 */
public final class DefaultConfigurations {
  private static final Pattern INHERITED = Pattern.compile("(?m)^\\\\\\* INHERITS THEOREMS OF (\\w+)");

  private DefaultConfigurations() {}

  /** Returns the up-to-date text of each default configuration that copies a model of the manifest. */
  public static Map<Path, String> of(Path specDir, Manifest manifest) throws IOException {
    Configurations configurations = Configurations.in(specDir);
    Map<Path, String> texts = new LinkedHashMap<>();
    for (Path file : files(specDir, manifest)) {
      original(file, manifest).ifPresent(model -> texts.put(file, copy(specDir, model, configurations)));
    }
    return texts;
  }

  /** Returns the default configuration of each module that has a model, whether or not the file exists. */
  public static List<Path> files(Path specDir, Manifest manifest) {
    return manifest.models().stream().map(model -> file(specDir, model)).distinct().toList();
  }

  static Path file(Path specDir, Manifest.Model model) {
    return specDir.resolve(model.module() + ".cfg");
  }

  /** Returns the model that a file copies; empty if the file is missing or names no model of the manifest. */
  public static Optional<Manifest.Model> original(Path file, Manifest manifest) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    return ConfigFile.text(file).lines().findFirst().filter(line -> line.startsWith(Configurations.COPY))
        .flatMap(line -> manifest.model(line.substring(Configurations.COPY.length())));
  }

  private static String copy(Path specDir, Manifest.Model model, Configurations configurations) {
    String text = configurations.text(model.cfg());
    return Configurations.COPY + model.name() + "\n\\* " + model.about() + "\n\\* Generated: see README.md.\n"
        + text.stripTrailing() + "\n"
        + INHERITED.matcher(text).results().map(module -> module.group(1) + "Conclusion")
            .filter(name -> ModuleFiles.definition(specDir, model.module(), name).isPresent())
            .map(name -> "PROPERTY " + name + "\n").collect(Collectors.joining());
  }
}
