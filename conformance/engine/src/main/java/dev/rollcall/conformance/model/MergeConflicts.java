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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the files of a spec and its traces that have conflict markers, and resolves the generated ones. Immutable.
 *
 * <p>With {@link Manifest#filesMustBeIntact}, every marker stops a run. Otherwise markers only explain why a spec
 * cannot be read, because one in a comment or in an unused file does no harm.
 *
 * @param acceptCommand the command that rewrites the generated files
 */
public record MergeConflicts(Path specDir, Path tracesDir, String acceptCommand) {
  /** Excludes the backups that editors and merge tools leave. */
  private static final Pattern NAME =
      Pattern.compile("(?!.*_(BACKUP|BASE|LOCAL|REMOTE)_\\d+\\.)[^.].*\\.(tla|cfgs?|mutant|json|txt|md)");
  /** Distinguishes a generated index of the traces from a project's own page. */
  private static final String GENERATED_INDEX = "generates the traces and this page";
  private static final Pattern FORBIDS_MARKERS = Pattern.compile("\"" + ManifestReader.INTACT + "\"\\s*:\\s*true");

  private record Conflict(Path file, int line, boolean isGenerated) {}

  /** A text with either side of each conflict. Both versions have everything that was merged without a conflict. */
  private record Sides(String ours, String theirs) {
    private static final Pattern CONFLICT =
        Pattern.compile("(?ms)^<{7}(?=\\s)[^\n]*\n(.*?)^={7}\n(.*?)^>{7}(?=\\s)[^\n]*\n");
    /** Some styles of marker add the common ancestor after the first side. */
    private static final Pattern ANCESTOR = Pattern.compile("(?ms)^\\|{7}\\s.*");

    static Sides of(String text) {
      Matcher conflicts = CONFLICT.matcher(text.lines().collect(Collectors.joining("\n", "", "\n")));
      String ours =
          conflicts.replaceAll(each -> Matcher.quoteReplacement(ANCESTOR.matcher(each.group(1)).replaceAll("")));
      return new Sides(ours, conflicts.replaceAll("$2"));
    }
  }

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
    if (areForbidden()) {
      requireNone();
    }
  }

  /** Searches the text of the manifest, because it cannot be parsed if it has markers itself. */
  private boolean areForbidden() {
    try {
      return FORBIDS_MARKERS.matcher(TextFile.read(specDir.resolve(Manifest.FILE))).find();
    } catch (IOException e) {
      return false; // Reading the manifest reports this.
    }
  }

  /** @throws BadManifestException if a file has a conflict marker; the message lists all that have one */
  public void requireNone() {
    List<Conflict> conflicts = all();
    if (!conflicts.isEmpty()) {
      throw new BadManifestException(describe(conflicts));
    }
  }

  /**
   * Takes one side of each conflict in the generated files, and returns those files. Does nothing while handwritten
   * text has a conflict. Taking one side of a whole file would discard what the other side accepted elsewhere in it.
   */
  public List<Path> resolveGenerated() throws IOException, InterruptedException {
    List<Conflict> conflicts = all();
    List<Path> files =
        conflicts.stream().allMatch(Conflict::isGenerated) ? conflicts.stream().map(Conflict::file).toList()
            : List.of();
    for (Path file : files) {
      Sides text = Sides.of(TextFile.read(file));
      if (file.equals(specDir.resolve(Claims.FILE).normalize())) {
        Claims.writeMerged(specDir, text.ours, text.theirs);
      } else {
        // Parts of two traces may not form a behaviour, so a trace is taken whole if Git has it.
        Optional<String> whole = !isTrace(file) ? Optional.empty()
            : Git.output(file.resolveSibling(""), "cat-file", "blob", ":2:./" + file.getFileName());
        Pins.replace(file, whole.map(trace -> trace + "\n").orElse(text.ours));
      }
    }
    return files;
  }

  private List<Conflict> all() {
    return Stream.of(specDir, specDir.resolve("configs"), specDir.resolve("mutants"), tracesDir).map(Path::normalize)
        .distinct().flatMap(directory -> conflictsIn(directory).stream()).toList();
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
      lines.add("Leave these as they are, because the conflicting text is generated:");
      conflicts.stream().filter(Conflict::isGenerated).forEach(conflict -> lines.add("  " + conflict.file));
    }
    lines.add((handwritten.isEmpty() ? "Run" : "Then run")
        + " this, which resolves and rewrites the generated files, and lists the changed claims:");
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
      String text = TextFile.readSource(file);
      List<Integer> markers = TextFile.conflictMarkers(text);
      return markers.isEmpty() ? Optional.empty()
          : Optional.of(new Conflict(file, markers.get(0), isGenerated(file, Sides.of(text))));
    } catch (IOException e) {
      return Optional.empty(); // The check that needs the file reports the error.
    }
  }

  /** Returns whether all conflicts of a file have complete markers, and only generated text. */
  private boolean isGenerated(Path file, Sides text) {
    if (!TextFile.conflictMarkers(text.ours).isEmpty()) {
      return false;
    } else if (file.toString().endsWith(".cfg")) {
      return (text.ours.startsWith(Configurations.COPY) && text.theirs.startsWith(Configurations.COPY))
          || differOnlyInInherited(text);
    }
    return isTrace(file) || RequiredFiles.results(specDir).stream().map(Path::normalize).anyMatch(file::equals)
        || (file.equals(tracesDir.resolve("README.md").normalize()) && text.ours.contains(GENERATED_INDEX));
  }

  private static boolean isTrace(Path file) {
    return file.toString().endsWith(ItfWriter.SUFFIX);
  }

  private boolean differOnlyInInherited(Sides config) {
    try {
      return InheritedProperties.removedFrom(config.ours, specDir)
          .equals(InheritedProperties.removedFrom(config.theirs, specDir));
    } catch (IOException e) {
      return false;
    }
  }
}
