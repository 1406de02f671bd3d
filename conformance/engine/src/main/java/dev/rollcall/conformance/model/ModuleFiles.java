package dev.rollcall.conformance.model;

import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the files that a module is made of, and definitions in their text. Thread-safe. */
public final class ModuleFiles {
  private static final Pattern USES = Pattern.compile("\\b(?:EXTENDS|INSTANCE)\\s+(\\w+(?:\\s*,\\s*\\w+)*)");
  private static final Pattern STRING_OR_COMMENT = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*\"|\\(\\*|\\\\\\*[^\\n]*");
  private static final Pattern HEAD = Pattern.compile("(\\w+)(\\(.*\\))?\\s*==.*");
  private static final Pattern IN_COMMENT = Pattern.compile("\\(\\*|\\*\\)");
  private static final int MOST_TEXTS = 200;
  /** The modules that a text names. Each of the hundreds of jobs of a verification asks for them several times. */
  private static final Map<List<String>, List<String>> USED = new ConcurrentHashMap<>();

  private ModuleFiles() {}

  /**
   * A definition in the text of a module. It begins in the first column, and so does what follows it.
   *
   * @param name without parameters
   * @param lines the whole module
   * @param start its first line, from 0 on
   * @param end the line after its last one
   */
  public record Definition(Path module, String name, List<String> lines, int start, int end) {
    /** Returns the definition as it is written. */
    public String text() {
      return String.join("\n", lines.subList(start, end)).stripTrailing();
    }

    /** The line comments right above it, as one text. */
    String comment() {
      int first = start;
      while (first > 0 && lines.get(first - 1).startsWith("\\*")) {
        first--;
      }
      return lines.subList(first, start).stream().map(line -> line.substring(2).strip())
          .collect(Collectors.joining(" ")).replaceAll("\\s+", " ");
    }
  }

  /**
   * The module's own file and those of all modules that it reaches through EXTENDS and INSTANCE, the nearest first;
   * without TLC's standard modules.
   *
   * @throws UncheckedIOException if one cannot be read
   */
  public static List<Path> of(Path specDir, String module) {
    List<Path> files = new ArrayList<>();
    Set<String> seen = new LinkedHashSet<>(List.of(module));
    Deque<String> next = new ArrayDeque<>(seen);
    while (!next.isEmpty()) {
      Path file = specDir.resolve(next.remove() + ".tla");
      if (Files.isRegularFile(file)) {
        files.add(file);
        used(file).stream().filter(seen::add).forEach(next::add);
      }
    }
    return files;
  }

  private static List<String> used(Path module) {
    if (USED.size() > MOST_TEXTS) {
      USED.clear();
    }
    return USED.computeIfAbsent(lines(module), text -> USES.matcher(withoutComments(String.join("\n", text))).results()
        .flatMap(uses -> Stream.of(uses.group(1).split("\\s*,\\s*"))).toList());
  }

  /** Finds a definition. Of two with one name it is the one that the module means: the nearer one. */
  public static Optional<Definition> definition(Path specDir, String module, String name) {
    return of(specDir, module).stream().flatMap(file -> definition(file, name).stream()).findFirst();
  }

  static Optional<Definition> definition(Path module, String name) {
    return definitions(module).stream().filter(definition -> definition.name().equals(name)).findFirst();
  }

  /** Returns all definitions in the file of a module, in their order. */
  public static List<Definition> definitions(Path module) {
    List<String> lines = lines(module);
    List<Definition> found = new ArrayList<>();
    for (int start = 0; start < lines.size(); start++) {
      Matcher head = HEAD.matcher(lines.get(start));
      if (head.matches()) {
        int end = start + 1;
        while (end < lines.size() && lines.get(end).matches("|\\s.*")) {
          end++;
        }
        found.add(new Definition(module, head.group(1), lines, start, end));
      }
    }
    return found;
  }

  /** Leaves out strings, too. Comments may be nested. */
  private static String withoutComments(String text) {
    StringBuilder code = new StringBuilder();
    int depth = 0;
    int at = 0;
    Matcher mark = STRING_OR_COMMENT.matcher(text);
    while (mark.find(at)) {
      if (depth == 0) {
        code.append(text, at, mark.start()).append(' ');
      }
      depth += mark.group().equals("(*") ? 1 : mark.group().equals("*)") ? -1 : 0;
      at = mark.end();
      mark.usePattern(depth == 0 ? STRING_OR_COMMENT : IN_COMMENT);
    }
    return code.append(text.substring(at)).toString();
  }

  private static List<String> lines(Path file) {
    try {
      return TextFile.lines(file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }
}
