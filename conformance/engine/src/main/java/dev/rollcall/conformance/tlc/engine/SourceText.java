package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.semantic.SemanticNode;
import tla2sany.st.Location;
import util.FilenameToStream;

/** Looks up the source text of formulas. Not thread-safe. */
final class SourceText {
  private final FilenameToStream files;
  private final Map<String, List<String>> modules = new HashMap<>();

  SourceText(FilenameToStream files) {
    this.files = files;
  }

  /** Returns the formula on one line, without comments. Falls back to the operator name if the module is unreadable. */
  String of(SemanticNode formula) {
    Location at = formula.getLocation();
    List<String> lines = modules.computeIfAbsent(at.source(), this::read);
    // TLC's column numbers can be out of range if the file has an unexpected encoding.
    if (at.beginLine() < 1 || at.endLine() > lines.size()
        || at.endColumn() > lines.get(at.endLine() - 1).length()) {
      return formula.toString();
    }
    String last = lines.get(at.endLine() - 1).substring(0, at.endColumn());
    return Stream.concat(lines.subList(at.beginLine() - 1, at.endLine() - 1).stream(), Stream.of(last))
        .collect(Collectors.joining("\n")).substring(at.beginColumn() - 1)
        .replaceAll("(?s)\\(\\*.*?\\*\\)|\\\\\\*[^\n]*", "").strip().replaceAll("\\s+", " ");
  }

  private List<String> read(String module) {
    try {
      return TextFile.readSource(files.resolve(module, true).toPath()).lines().map(SourceText::withoutTabs).toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Expands tabs to multiples of 8 columns, as TLC counts them. */
  private static String withoutTabs(String line) {
    StringBuilder text = new StringBuilder(line);
    for (int tab = text.indexOf("\t"); tab >= 0; tab = text.indexOf("\t")) {
      text.replace(tab, tab + 1, " ".repeat(8 - tab % 8));
    }
    return text.toString();
  }
}
