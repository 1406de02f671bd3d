package dev.rollcall.conformance.model;

import dev.rollcall.conformance.report.Git;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
  /** An entry of Git's list of unmerged files: its stage, and its name if it is in the directory itself. */
  private static final Pattern UNMERGED = Pattern.compile(" ([123])\t([^/\\x00]+)\\x00");

  private record Conflict(Path file, int line, boolean isGenerated) {}

  /**
   * A text with either side of each conflict. Both versions have everything that was merged without a conflict.
   *
   * @param starts the numbers of the lines on which the conflicts begin
   */
  private record Sides(String ours, String theirs, List<Integer> starts) {
    /** Git's attribute conflict-marker-size sets the length, which is the same for all markers of one conflict. */
    private static final Pattern START = Pattern.compile("(<++)(?: .*|)");

    static Sides of(String text) {
      List<String> lines = text.lines().toList();
      StringBuilder ours = new StringBuilder();
      StringBuilder theirs = new StringBuilder();
      List<Integer> starts = new ArrayList<>();
      int next = 0;
      while (next < lines.size()) {
        Matcher start = START.matcher(lines.get(next));
        int size = start.matches() ? start.end(1) : 0;
        int middle = size == 0 ? lines.size() : find("=".repeat(size), lines, next);
        int end = find(">".repeat(size), lines, middle);
        if (end == lines.size()) {
          ours.append(lines.get(next)).append('\n');
          theirs.append(lines.get(next)).append('\n');
          next++;
        } else {
          // Some styles of marker add the common ancestor after the first side.
          int ancestor = find("|".repeat(size), lines.subList(0, middle), next);
          lines.subList(next + 1, ancestor).forEach(line -> ours.append(line).append('\n'));
          lines.subList(middle + 1, end).forEach(line -> theirs.append(line).append('\n'));
          starts.add(next + 1);
          next = end + 1;
        }
      }
      return new Sides(ours.toString(), theirs.toString(), starts);
    }

    /** Returns the index of the next line with this marker, or the number of lines if there is none. */
    private static int find(String marker, List<String> lines, int from) {
      return IntStream.range(from, lines.size())
          .filter(i -> lines.get(i).equals(marker) || lines.get(i).startsWith(marker + " ")).findFirst()
          .orElse(lines.size());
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
    if (!conflicts.stream().allMatch(Conflict::isGenerated)) {
      return List.of();
    }
    List<Path> files = new ArrayList<>(conflicts.stream().map(Conflict::file).toList());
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
    files.addAll(resolveDeletedTraces());
    return List.copyOf(files);
  }

  /**
   * Resolves the traces that one side has deleted and the other has changed, and returns them. Git leaves such a trace
   * without markers. It is deleted unless the manifest lists its witness, or Git could not restore it.
   */
  private List<Path> resolveDeletedTraces() throws IOException, InterruptedException {
    Map<String, String> stages = new TreeMap<>();
    UNMERGED.matcher(Git.output(tracesDir, "ls-files", "--unmerged", "-z").orElse("")).results()
        .forEach(entry -> stages.merge(entry.group(2), entry.group(1), String::concat));
    List<Path> resolved = new ArrayList<>();
    for (Map.Entry<String, String> entry : stages.entrySet()) {
      Path file = tracesDir.resolve(entry.getKey()).normalize();
      // Stage 1 is the common ancestor, and stages 2 and 3 are the two sides.
      if (!isTrace(file) || !entry.getValue().matches("1[23]") || !Files.isRegularFile(file)) {
        continue;
      }
      String changedSide = ":" + entry.getValue().charAt(1) + ":./" + entry.getKey();
      if (readManifest().witnesses().stream().anyMatch(each -> entry.getKey().equals(each.name() + ItfWriter.SUFFIX))) {
        resolved.add(file);
      } else if (Git.output(tracesDir, "cat-file", "--filters", changedSide)
          .equals(Optional.of(TextFile.read(file).strip()))) {
        Files.delete(file);
        resolved.add(file);
      }
    }
    return resolved;
  }

  /** Returns the verdict with an answer that ends with the files whose conflicts were resolved, if there are any. */
  public static Verdict naming(List<Path> resolved, Verdict verdict) {
    if (resolved.isEmpty()) {
      return verdict;
    }
    Verdict.Answer answer = verdict.answer();
    String files = resolved.stream().map(file -> "\n  " + file + (Files.exists(file) ? "" : " (deleted)"))
        .collect(Collectors.joining());
    return verdict.with(verdict.checkout(), new Verdict.Answer(answer.kind(),
        answer.text() + "\nResolved the conflicts in these files, which still need git add:" + files, answer.trace()));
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
      if (!text.startsWith("<") && !text.contains("\n<") && !text.contains("\n>")) {
        return Optional.empty();
      }
      Sides sides = Sides.of(text);
      return Stream.concat(TextFile.conflictMarkers(text).stream(), sides.starts.stream()).min(Integer::compare)
          .map(line -> new Conflict(file, line, isGenerated(file, sides)));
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
