package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;

/**
 * Moves an error from a generated configuration to the file and line that the user wrote. Immutable.
 *
 * @param parts the configuration's own text, and then that of its bases, the nearest first
 */
record ConfigOrigins(Path specDir, List<Part> parts) {
  /**
   * A plain configuration, or a block of a {@code .cfgs} file.
   *
   * @param file relative to the spec directory
   * @param head the line before the text: that of {@code CONFIG}, or 0 in a plain file
   */
  record Part(String file, int head, String text) {}

  /** The name of a constant or a definition, at the place where a section lists it. */
  private record Entry(String section, String name, int line) {}

  /** Returns a run of an entry with this file, which is its configuration or is generated from it. */
  static TlcRun run(Path specDir, Manifest.Configured entry, Path config) {
    return TlcRun.of(specDir, entry.module(), config).withConfigOrigin(
        () -> Configurations.in(specDir).source(entry.cfg()),
        (file, error) -> Configurations.in(specDir).origins(entry.cfg()).locate(file, error));
  }

  /** An error that belongs to no single entry is placed at the head of the configuration. */
  private SpecError locate(Path generated, SpecError error) {
    Part own = parts.get(0);
    if (generated.equals(specDir.resolve(own.file))) {
      return error;
    }
    return entryOf(generated, error).flatMap(entry -> atEntry(entry, error))
        .orElseGet(() -> moved(error, own.file, own.head));
  }

  /** Returns the only entry on the line of the error, or else the one there that its message names. */
  private static Optional<Entry> entryOf(Path generated, SpecError error) {
    try {
      List<Entry> onLine =
          entries(ConfigFile.text(generated)).stream().filter(entry -> entry.line == error.line()).toList();
      List<String> words = List.of(error.message().split("\\W+"));
      return onLine.stream().filter(entry -> onLine.size() == 1 || words.contains(entry.name)).findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + generated, e);
    }
  }

  private Optional<SpecError> atEntry(Entry wanted, SpecError error) {
    for (Part part : parts) {
      // A later entry overrides an earlier one.
      Optional<Entry> written = entries(part.text).stream()
          .filter(entry -> entry.section.equals(wanted.section) && entry.name.equals(wanted.name))
          .reduce((earlier, later) -> later);
      Optional<Integer> line = written.map(Entry::line).or(() -> lineThatInherits(wanted.name, part.text));
      if (line.isPresent()) {
        return Optional.of(moved(error, part.file, part.head + line.get()));
      }
    }
    return Optional.empty();
  }

  private Optional<Integer> lineThatInherits(String property, String text) {
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String added = InheritedProperties.addedTo(lines.get(i), specDir);
      if (!added.equals(lines.get(i)) && ConfigFile.of(added).properties().contains(property)) {
        return Optional.of(i + 1);
      }
    }
    return Optional.empty();
  }

  private static List<Entry> entries(String text) {
    List<Entry> entries = new ArrayList<>();
    String section = "";
    for (MatchResult token : ConfigFile.tokens(text)) {
      Optional<String> keyword = ConfigSections.sectionOf(token.group());
      if (keyword.isPresent()) {
        section = keyword.get();
      } else if (token.group().matches("\\w+")
          && (!section.equals("CONSTANTS") || isAssigned(text.substring(token.end())))) {
        entries.add(new Entry(section, token.group(), (int) text.substring(0, token.end()).lines().count()));
      }
    }
    return entries;
  }

  private static boolean isAssigned(String textAfterName) {
    String rest = textAfterName.replaceFirst("^\\s*+\\([^()]*+\\)", "").stripLeading(); // Skips any arguments.
    return rest.startsWith("=") || rest.startsWith("<-");
  }

  /** Removes the generated file's name and position from the message, too. */
  private static SpecError moved(SpecError error, String file, int line) {
    String message = error.message().replaceFirst("^[^,\\n]+(, line \\d+(, column \\d+)?|\\.cfg): ", "")
        .replaceFirst("(configuration file) at line \\d+", "$1");
    return new SpecError(line > 0 ? file + ", line " + line + ": " + message : message, Optional.of(file), line, 0,
        error.trace());
  }
}
