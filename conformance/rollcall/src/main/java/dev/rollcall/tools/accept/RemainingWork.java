package dev.rollcall.tools.accept;

import dev.rollcall.conformance.model.Configurations;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.trace.FileTree;
import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.protocol.GuardedAction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the manual work that remains after {@code --accept}: actions that the runtime never uses, and default
 * configurations that name no model. This is only a text search; {@code mvn verify} has the real checks.
 */
public final class RemainingWork {
  private static final String RUNTIME = "src/main/java/dev/rollcall/runtime";

  private RemainingWork() {}

  /**
   * Returns one line for each omission.
   *
   * @param specDir the directory {@code tla} of the source tree
   * @param actions the actions that have a class
   */
  public static List<String> in(Path specDir, List<? extends GuardedAction<?>> actions) throws IOException {
    Manifest manifest = Manifest.read(specDir);
    List<String> names = actions.stream().map(GuardedAction::name).toList();
    List<String> lines = new ArrayList<>();

    try (Stream<Path> files = FileTree.files(specDir.resolveSibling(RUNTIME))) {
      Set<String> runtime = words(files.filter(file -> file.toString().endsWith(".java")).toList());
      names.stream().filter(name -> !runtime.contains(name))
          .forEach(name -> lines.add(RUNTIME + ": let a member take " + name));
    }

    for (Path file : DefaultConfigurations.files(specDir, manifest)) {
      if (DefaultConfigurations.original(file, manifest).isEmpty()) {
        lines.add(file + ": begin it with the line \"" + Configurations.COPY + "NAME\", and accept again");
      }
    }
    return lines;
  }

  private static Set<String> words(List<Path> files) throws IOException {
    Set<String> words = new HashSet<>();
    for (Path file : files) {
      words.addAll(List.of(TextFile.readSource(file).split("\\W+")));
    }
    return words;
  }
}
