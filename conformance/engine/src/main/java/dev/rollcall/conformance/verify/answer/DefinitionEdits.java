package dev.rollcall.conformance.verify.answer;

import com.github.difflib.DiffUtils;
import dev.rollcall.conformance.model.Bounds;
import dev.rollcall.conformance.model.Claims;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.report.Git;
import dev.rollcall.conformance.tlc.Evaluator.TrueConjunct;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Shows the accepted and the current text of edited definitions. The accepted text comes from Git, and is used only if
 * it has the hash in {@link Definitions}. Not thread-safe.
 */
final class DefinitionEdits {
  private static final String INDEX = ":0";
  private static final Pattern UNCHANGED = Pattern.compile("(?:/\\\\\\s*|)\\bUNCHANGED\\b\\s*(?:<<[\\w\\s,]*>>|\\w+)");

  private final Path specDir;
  private final Map<List<String>, Optional<String>> gitOutputs = new HashMap<>();

  DefinitionEdits(Path specDir) {
    this.specDir = specDir;
  }

  /** Returns a heading and the edited lines of each change. Properties that may have been weakened come first. */
  List<String> describe(List<Change> changes, Manifest manifest) {
    Set<String> properties = Stream.concat(manifest.models().stream(), manifest.proofs().stream())
        .flatMap(entry -> entry.config(specDir).properties().stream()).collect(Collectors.toSet());
    return changes.stream()
        .sorted(Comparator.comparing(Change::isNew).thenComparing(change -> !properties.contains(change.name())))
        .flatMap(this::describe).toList();
  }

  /** Removes those old and new values from the description of changed claims that {@link #describe} also shows. */
  String withoutTextOf(List<Change> changes, String claims) {
    String rest = claims;
    for (Change change : changes) {
      List<String> values = Stream.concat(oldCode(change).stream(), Stream.of(currentCode(change)))
          .filter(code -> !code.isEmpty())
          .map(code -> code.size() == 1 ? Bounds.oneLine(code.get(0)) : Claims.NOT_RECORDED).toList();
      String bodies = values.stream().map(Bounds::body).collect(Collectors.joining(" -> "));
      rest = rest.replace(" (" + String.join(" -> ", values) + ")", "")
          .replace(" " + change.name() + " (" + bodies + ")", " " + change.name());
    }
    return rest;
  }

  /** Returns whether an edit is known to have changed nothing but the UNCHANGED clauses of its definition. */
  boolean changesOnlyUnchanged(Change change) {
    return !change.isNew() && acceptedCode(change).map(DefinitionEdits::withoutUnchanged)
        .filter(withoutUnchanged(currentCode(change))::equals).isPresent();
  }

  /**
   * Returns whether a guard lies in an edited definition, in lines that the accepted text lacks. Without the accepted
   * text, that holds for all guards of the definition.
   */
  boolean hasEdited(Change change, TrueConjunct guard) {
    if (!change.module().endsWith(guard.module() + ".tla")) {
      return false;
    }
    return ModuleFiles.definitions(change.module()).stream()
        .filter(each -> each.name().equals(change.name()) && each.start() < guard.line() && guard.line() <= each.end())
        .anyMatch(each -> {
          List<String> now = linesOf(guard, each.code().subList(guard.line() - 1, each.end()));
          List<String> old = oldCode(change).orElse(List.of());
          return IntStream.range(0, old.size()).noneMatch(i -> linesOf(guard, old.subList(i, old.size())).equals(now));
        });
  }

  /** Returns the first line of the code, and those that continue it: they begin in the guard's column or later. */
  private static List<String> linesOf(TrueConjunct guard, List<String> code) {
    String indent = " ".repeat(guard.column() - 1);
    Stream<String> further = code.stream().skip(1).filter(line -> !line.isBlank());
    return Stream.concat(Stream.of(code.getFirst()), further.takeWhile(line -> line.startsWith(indent)))
        .map(Bounds::oneLine).toList();
  }

  private static String withoutUnchanged(List<String> code) {
    return UNCHANGED.matcher(String.join(" ", code)).replaceAll("").replaceAll("\\s", "");
  }

  private static List<String> currentCode(Change change) {
    return code(ModuleFiles.definitions(change.module()), change.name());
  }

  private Optional<List<String>> oldCode(Change change) {
    return change.isNew() ? Optional.of(List.of()) : acceptedCode(change);
  }

  private Stream<String> describe(Change change) {
    Optional<List<String>> old = oldCode(change);
    String heading = change.text() + (old.isPresent() ? ":" : ", whose accepted text was not found in Git:");
    return Stream.concat(Stream.of(heading), difference(old.orElse(List.of()), currentCode(change)));
  }

  /**
   * Finds a definition's accepted text in Git's index. If the edit is already staged or committed, uses the commit that
   * last changed {@code definitions.json}. If a merge has lost the text, it is in one of the merged commits.
   */
  private Optional<List<String>> acceptedCode(Change change) {
    return acceptedCode(change, INDEX).or(() -> git("rev-list", "--max-count=1", "HEAD", "--", Definitions.FILE)
        .flatMap(commit -> Stream
            .of(commit, "MERGE_HEAD", "REBASE_HEAD", "CHERRY_PICK_HEAD", commit + "^2", commit + "^1")
            .flatMap(revision -> acceptedCode(change, revision).stream()).findFirst()));
  }

  private Optional<List<String>> acceptedCode(Change change, String revision) {
    return git("cat-file", "blob", revision + ":./" + change.module().getFileName())
        .map(text -> ModuleFiles.definitions(change.module(), text)).filter(change::isAcceptedIn)
        .map(version -> code(version, change.name()));
  }

  private Optional<String> git(String... arguments) {
    return gitOutputs.computeIfAbsent(List.of(arguments), _ -> {
      try {
        return Git.output(specDir, arguments);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.empty();
      }
    });
  }

  private static List<String> code(List<Definition> definitions, String name) {
    return definitions.stream().filter(each -> each.name().equals(name))
        .flatMap(each -> each.code().subList(each.start(), each.end()).stream()).filter(line -> !line.isBlank())
        .toList();
  }

  /** Returns the lines that were removed or added. */
  private static Stream<String> difference(List<String> old, List<String> now) {
    return DiffUtils.diff(old, now).getDeltas().stream().flatMap(delta -> Stream.concat(
        delta.getSource().getLines().stream().map(line -> "  - " + line),
        delta.getTarget().getLines().stream().map(line -> "  + " + line)));
  }
}
