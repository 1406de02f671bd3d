package dev.rollcall.conformance.model;

import dev.rollcall.conformance.report.Git;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the files of a spec and its traces that have conflict markers, and says how to resolve each. Immutable.
 *
 * <p>Under {@link RequiredFiles}, every marker stops a run. Otherwise markers only explain why a spec cannot be read,
 * because one in a comment or in an unused file does no harm.
 *
 * @param acceptCommand the command that rewrites the generated files
 */
public record MergeConflicts(Path specDir, Path tracesDir, String acceptCommand) {
  /** Excludes the backups that editors and merge tools leave. */
  private static final Pattern NAME =
      Pattern.compile("(?!.*_(BACKUP|BASE|LOCAL|REMOTE)_\\d+\\.)[^.].*\\.(tla|cfgs?|mutant|json|txt|md)");

  private record Conflict(Path file, int line, boolean isGenerated) {}

  /**
   * Reads the manifest, like {@link Manifest#read}.
   *
   * @throws BadManifestException if there are conflicts, or the manifest is invalid
   */
  public Manifest readManifest() {
    requireNoneIfForbidden();
    try {
      return Manifest.read(specDir);
    } catch (BadManifestException e) {
      requireNone();
      throw e;
    }
  }

  /** Like {@link #requireNone}, but only if the manifest forbids even harmless markers. */
  public void requireNoneIfForbidden() {
    if (RequiredFiles.applyTo(specDir)) {
      requireNone();
    }
  }

  /** @throws BadManifestException if a file has a conflict marker; the message lists all that have one */
  public void requireNone() {
    List<Conflict> conflicts = Stream.of(specDir, specDir.resolve("configs"), specDir.resolve("mutants"), tracesDir)
        .map(Path::normalize).distinct().flatMap(directory -> conflictsIn(directory).stream()).toList();
    if (!conflicts.isEmpty()) {
      throw new BadManifestException(describe(conflicts));
    }
  }

  private List<String> describe(List<Conflict> conflicts) {
    List<String> lines = new ArrayList<>();
    lines.add("a merge left conflict markers in " + TextLayout.count(conflicts.size(), "file") + ".");
    List<Conflict> handwritten = conflicts.stream().filter(conflict -> !conflict.isGenerated).toList();
    if (!handwritten.isEmpty()) {
      lines.add("Resolve these by hand, and keep what each side added:");
      handwritten.forEach(conflict -> lines.add("  " + conflict.file + ", line " + conflict.line));
    }
    if (handwritten.size() < conflicts.size()) {
      lines.add("In these, the conflicting text is generated, so take either side. During a Git merge:");
      lines.add(conflicts.stream().filter(Conflict::isGenerated).map(conflict -> conflict.file.toString())
          .collect(Collectors.joining(" ", "  git checkout --ours ", "")));
    }
    lines.add("Then run this, which rewrites the generated files and lists the changed claims:");
    lines.add("  " + acceptCommand);
    lines.add("Finally, git add the files above and those that it rewrites.");
    return lines;
  }

  private List<Conflict> conflictsIn(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> NAME.matcher(String.valueOf(file.getFileName())).matches()).sorted()
          .flatMap(file -> conflictIn(file).stream()).toList();
    } catch (IOException e) {
      return List.of(); // The directory is optional, or the check that needs it reports the error.
    }
  }

  private Optional<Conflict> conflictIn(Path file) {
    try {
      String text = TextFile.readLeniently(file);
      return TextFile.conflictMarkers(text).stream().findFirst()
          .map(line -> new Conflict(file, line, isGenerated(file, text)));
    } catch (IOException e) {
      return Optional.empty(); // The check that needs the file reports the error.
    }
  }

  private boolean isGenerated(Path file, String text) {
    if (file.toString().endsWith(".cfg")) {
      return text.lines().findFirst().orElse("").startsWith(Configurations.COPY) || differsOnlyInInherited(file);
    }
    return file.toString().endsWith(ItfWriter.SUFFIX) || file.equals(tracesDir.resolve("README.md").normalize())
        || RequiredFiles.results(specDir).stream().map(Path::normalize).anyMatch(file::equals);
  }

  /**
   * Returns whether both sides of a configuration have the same handwritten text. Taking one side replaces the whole
   * file, so this compares the complete versions in Git's index, and not only the conflicting lines.
   */
  private boolean differsOnlyInInherited(Path config) {
    try {
      Optional<List<String>> ours = handwrittenLines(config, ":2");
      return ours.isPresent() && ours.equals(handwrittenLines(config, ":3"));
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private Optional<List<String>> handwrittenLines(Path config, String stage) throws IOException, InterruptedException {
    Optional<String> text =
        Git.output(config.resolveSibling(""), "cat-file", "blob", stage + ":./" + config.getFileName());
    return text.isEmpty() ? Optional.empty() : Optional.of(InheritedProperties.removedFrom(text.get(), specDir));
  }
}
