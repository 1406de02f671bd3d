package dev.rollcall.conformance.mutate;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.tlc.SyntaxErrors;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A change to one line of a TLA+ definition. A manifest entry can drop a line; a mutant file can also replace it:
 *
 * <pre>
 * What:     Half of the council is as good as a majority of it.
 * In:       HasQuorum
 * Replace:  /\ 2 * votes > seats
 * With:     /\ 2 * votes >= seats
 * </pre>
 *
 * <p>A file may use {@code Drop:} instead of {@code Replace:} and {@code With:}. The line must occur exactly once in
 * the definition. Matching ignores surrounding whitespace, comments, and the bullet of a dropped line. A list that
 * loses its only conjunct becomes TRUE, and one that loses its only disjunct becomes FALSE.
 *
 * @param source the file that defines the mutation
 * @param entry the name of its entry in that file; empty for a mutant file
 * @param what a one-sentence description of the fault
 * @param in name of the definition
 * @param line the line that is changed
 * @param replacement the new line; empty to drop the line
 */
record Mutation(Path source, String entry, String what, String in, String line, String replacement) {
  private static final Set<String> FIELDS = Set.of("What", "In", "Drop", "Replace", "With");
  /** Matches at the end of a text that an operand must follow. */
  private static final Pattern OPENING = Pattern.compile("(==|=>|->|/\\\\|\\\\/|[:(~]|\\b(IN|IF|THEN|ELSE))$");
  /** Matches at the start of a line that cannot be an operand. */
  private static final Pattern CLOSING = Pattern.compile("[)}]|\\[] |(IN|THEN|ELSE)\\b");

  /**
   * Returns the mutation that a manifest entry describes.
   *
   * @throws BadManifestException if the mutant file is missing or malformed
   */
  static Mutation of(Manifest.Mutant mutant, Path specDir) {
    return mutant.drops().isEmpty() ? read(mutant.file(specDir))
        : new Mutation(specDir.resolve(Manifest.FILE), mutant.name(), mutant.what(), mutant.in(), mutant.drops(), "");
  }

  static Mutation read(Path file) {
    Map<String, String> fields = new HashMap<>();
    List<String> lines;
    try {
      lines = TextFile.readSource(file).lines().toList();
    } catch (IOException e) {
      throw new BadManifestException(file, "cannot be read: " + e);
    }
    for (int i = 0; i < lines.size(); i++) {
      if (!TextFile.conflictMarkers(lines.get(i)).isEmpty()) {
        throw new BadManifestException(file, "line " + (i + 1) + ": " + TextFile.CONFLICT);
      }
      String[] parts = lines.get(i).split(":", 2);
      boolean isField = parts.length == 2 && FIELDS.contains(parts[0]);
      if (!lines.get(i).isBlank() && (!isField || fields.put(parts[0], parts[1].trim()) != null)) {
        throw new BadManifestException(file, "line " + (i + 1) + ": expected one each of What:, In:, and Drop: or "
            + "Replace: with With:, found '" + lines.get(i) + "'");
      }
      if (!parts[0].equals("What") && SyntaxErrors.invalidLine(lines.get(i)).isPresent()) {
        throw new BadManifestException(file, "line " + (i + 1) + ": " + TextFile.NOT_UTF_8);
      }
    }
    boolean drops = fields.keySet().equals(Set.of("What", "In", "Drop"));
    if (!drops && !fields.keySet().equals(Set.of("What", "In", "Replace", "With"))) {
      throw new BadManifestException(file, "needs What:, In:, and either Drop: or Replace: with With:");
    }
    for (String field : List.of("What", "In", drops ? "Drop" : "Replace")) {
      if (fields.get(field).isEmpty()) {
        throw new BadManifestException(file, field + ": is empty");
      }
    }
    return new Mutation(file, "", TextFile.printable(fields.get("What")), fields.get("In"),
        fields.get(drops ? "Drop" : "Replace"), drops ? "" : fields.get("With"));
  }

  /** Returns where a user edits the mutation: its file, or its entry in the manifest. */
  String origin() {
    return entry.isEmpty() ? source.toString() : source + ": " + entry;
  }

  BadManifestException error(String problem) {
    return new BadManifestException(source, entry.isEmpty() ? problem : entry + ": " + problem);
  }

  /**
   * Returns the text of the definition's module, without comments and with the mutation applied.
   *
   * @throws BadManifestException if the line does not occur exactly once in the definition, as after a spec edit
   */
  String applyTo(Definition definition) {
    List<String> changed = new ArrayList<>(definition.code());
    // A line as it is written takes precedence, because a comment may be all that distinguishes two lines.
    List<Integer> asWritten = occurrences(definition, definition.lines());
    List<Integer> candidates = asWritten.isEmpty() ? occurrences(definition, definition.code()) : asWritten;
    if (candidates.size() > 1) {
      throw error("'" + line + "' occurs more than once in " + in);
    } else if (candidates.isEmpty()) {
      throw error("'" + line + "' is not a line of " + in + "; if the spec has changed, change the mutant with it");
    }
    int found = candidates.get(0);
    String indent = changed.get(found).substring(0, indentOf(changed.get(found)));
    Optional<String> text = replacement.isEmpty() ? neutralOperand(definition, found) : Optional.of(replacement);
    changed.set(found, text.map(indent::concat).orElse(""));
    return String.join("\n", changed) + "\n";
  }

  /**
   * Returns what takes the place of a dropped line that is a whole operand, such as the only item of a list: FALSE for
   * a disjunct, and otherwise TRUE. Returns empty if the definition needs nothing there.
   */
  private static Optional<String> neutralOperand(Definition definition, int index) {
    List<String> code = definition.code();
    String dropped = code.get(index);
    String before = String.join(" ", code.subList(definition.start(), index)).strip();
    boolean continues = code.subList(index + 1, definition.end()).stream().filter(line -> !line.isBlank()).limit(1)
        .anyMatch(next -> indentOf(next) >= indentOf(dropped) && !CLOSING.matcher(next.strip()).lookingAt());
    if (continues || !OPENING.matcher(before).find()) {
      return Optional.empty();
    }
    boolean isDisjunct = dropped.strip().matches("(\\\\/|\\\\lor\\b).*")
        || (before.endsWith("\\/") && !dropped.strip().startsWith("/\\"));
    return Optional.of(isDisjunct ? "FALSE" : "TRUE");
  }

  private static int indentOf(String line) {
    return line.length() - line.stripLeading().length();
  }

  private List<Integer> occurrences(Definition definition, List<String> lines) {
    return IntStream.range(definition.start(), definition.end())
        .filter(i -> !definition.code().get(i).isBlank() && matches(lines.get(i))).boxed().toList();
  }

  private boolean matches(String candidate) {
    String text = candidate.strip();
    return text.equals(line)
        || (replacement.isEmpty() && text.replaceAll("^(/\\\\|\\\\/)\\s+|\\s*\\\\\\*.*", "").equals(line));
  }
}
