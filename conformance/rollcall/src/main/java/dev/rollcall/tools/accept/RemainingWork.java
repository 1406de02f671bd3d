package dev.rollcall.tools.accept;

import dev.rollcall.Refusal;
import dev.rollcall.conformance.model.FileTree;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Kinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists what an accepted change still lacks in handwritten files. It only searches for names, so it is advice; the
 * tests of {@code mvn verify} decide.
 */
public final class RemainingWork {
  private static final String PROTOCOL = "docs/concepts/protocol.md";
  private static final String FORMATS = "docs/reference/formats.md";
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

    Set<String> manual = words(List.of(specDir.resolveSibling(PROTOCOL), specDir.resolveSibling(PropertyTables.PAGE)));
    Stream.concat(names.stream(), Arrays.stream(Refusal.values()).map(Refusal::name))
        .filter(name -> !manual.contains(name)).forEach(name -> lines.add(PROTOCOL + ": describe " + name));
    manifest.models().stream().flatMap(model -> model.config(specDir).properties().stream()).distinct()
        .filter(name -> !name.endsWith("TypeOK") && !manual.contains(name))
        .forEach(name -> lines.add(PropertyTables.PAGE + ": describe " + name + " in a comment above its definition"));

    Set<String> formats = words(List.of(specDir.resolveSibling(FORMATS)));
    Kinds.all().stream().map(KeyKind::name).filter(name -> !formats.contains(name))
        .forEach(name -> lines.add(FORMATS + ": show a key under " + name));

    try (Stream<Path> files = FileTree.files(specDir.resolveSibling(RUNTIME))) {
      Set<String> runtime = words(files.filter(file -> file.toString().endsWith(".java")).toList());
      names.stream().filter(name -> !runtime.contains(name))
          .forEach(name -> lines.add(RUNTIME + ": let a member take " + name));
    }

    for (Path file : DefaultConfigurations.files(specDir, manifest)) {
      if (DefaultConfigurations.original(file, manifest).isEmpty()) {
        lines.add(file + ": begin it with the line \"" + DefaultConfigurations.MARK + "NAME\", and accept again");
      }
    }
    return lines;
  }

  private static Set<String> words(List<Path> files) throws IOException {
    Set<String> words = new HashSet<>();
    for (Path file : files) {
      words.addAll(List.of(Files.readString(file).split("\\W+")));
    }
    return words;
  }
}
