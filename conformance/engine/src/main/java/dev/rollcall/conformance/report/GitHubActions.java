package dev.rollcall.conformance.report;

import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports a verdict to GitHub Actions, as source annotations and a job summary. */
public final class GitHubActions {
  private GitHubActions() {}

  /**
   * Prints annotations if {@code GITHUB_ACTIONS} is true, and appends the summary to the file that
   * {@code GITHUB_STEP_SUMMARY} names. Does nothing outside GitHub Actions.
   *
   * @param specDir directory of the spec
   * @param modules the files of a model without a manifest, its root module first; otherwise empty
   * @param environment the environment variables
   * @param out the stream from which GitHub reads workflow commands
   */
  public static void report(Verdict verdict, Path specDir, Optional<List<Path>> modules,
      Map<String, String> environment, PrintStream out) throws IOException {
    if ("true".equals(environment.get("GITHUB_ACTIONS"))) {
      SourceLines sources = new SourceLines(specDir, modules);
      for (String problem : verdict.problems()) {
        Optional<SourceLines.Place> place = hasNoSource(problem, verdict) ? Optional.empty() : sources.of(problem);
        // GitHub also shows an annotation in the log.
        out.println("::error" + place.map(GitHubActions::properties).orElse("") + "::"
            + escaped(Timelines.omittedFrom(problem, verdict)));
      }
      annotateMessages(verdict, sources, out);
    }
    String summary = environment.getOrDefault("GITHUB_STEP_SUMMARY", "");
    if (!summary.isEmpty()) {
      try (PrintStream file = new PrintStream(Files.newOutputStream(Path.of(summary), StandardOpenOption.CREATE,
          StandardOpenOption.APPEND), false, StandardCharsets.UTF_8)) {
        new Summary(verdict, file).printMarkdown();
      }
    }
  }

  /** A simulation that fails without violating a property names no definition, although its words may match one. */
  private static boolean hasNoSource(String problem, Verdict verdict) {
    return verdict.isOfSimulation(problem) && ViolatedProperty.in(List.of(problem)).isEmpty();
  }

  /** Joins all output into one notice, because GitHub shows only the first annotations of a step. */
  private static void annotateMessages(Verdict verdict, SourceLines sources, PrintStream out) throws IOException {
    List<String> output = new ArrayList<>();
    for (MessageRow message : verdict.messages()) {
      if (message.isWarning()) {
        out.println("::warning" + sources.ofWarning(message).map(GitHubActions::properties).orElse("") + "::"
            + escaped(message.withSources()));
      } else {
        output.add(message.withSources());
      }
    }
    if (!output.isEmpty()) {
      out.println("::notice title=Output of the specification::" + escaped(String.join("\n", output)));
    }
  }

  private static String properties(SourceLines.Place place) {
    return " file=" + escaped(place.file()).replace(":", "%3A").replace(",", "%2C") + ",line=" + place.line();
  }

  private static String escaped(String text) {
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
  }

  /**
   * Finds the source line of a problem. Prefers a line reported by TLC or the prover. Falls back to the first Java
   * class or TLA+ definition in the message, and then to the manifest entry or the root module.
   */
  private static final class SourceLines {
    private static final Pattern NAMED_BY_TLC =
        Pattern.compile("^(?:model \\S+: |walk \\S+: )?(\\S+), line (\\d+)(?:: |, column )");
    private static final Pattern NAMED_BY_PROVER =
        Pattern.compile("^\\S+ (?:is not|cannot be) proved: .*\\((\\S+), line (\\d+)\\)$", Pattern.MULTILINE);
    private static final Pattern RANGE =
        Pattern.compile("line (\\d+), col \\d+ to line \\d+, col \\d+ of module (\\w+)");
    /** The start of the line that names the action in a divergence report. */
    private static final String DIVERGED = "DIVERGED ";
    private static final Pattern NAME = Pattern.compile("\\w+");

    /** @param file relative to the root of the repository, with slashes */
    record Place(String file, int line) {}

    private final Path specDir;
    private final Path root;
    private final List<Path> modules;
    private final List<Path> classes;

    SourceLines(Path specDir, Optional<List<Path>> own) throws IOException {
      this.specDir = specDir.toRealPath();
      Path above = this.specDir;
      while (above != null && !Files.exists(above.resolve(".git"))) {
        above = above.getParent();
      }
      this.root = above == null ? this.specDir : above;
      this.modules = own.isEmpty() ? files(this.specDir, ".tla")
          : own.get().stream().map(file -> this.specDir.resolve(file.getFileName())).toList();
      this.classes = files(root, ".java");
    }

    private static List<Path> files(Path directory, String suffix) throws IOException {
      try (Stream<Path> files = Files.walk(directory)) {
        return files.filter(file -> file.toString().endsWith(suffix))
            .filter(file -> !("/" + directory.relativize(file)).replace('\\', '/').contains("/target/")).sorted()
            .toList();
      }
    }

    Optional<Place> of(String problem) throws IOException {
      for (Pattern named : List.of(NAMED_BY_TLC, NAMED_BY_PROVER)) {
        Matcher atLine = named.matcher(problem);
        if (atLine.find() && Files.exists(specDir.resolve(atLine.group(1)))) {
          return Optional.of(place(specDir.resolve(atLine.group(1)), Integer.parseInt(atLine.group(2))));
        }
      }
      int divergence = problem.indexOf(DIVERGED);
      String headline = problem.substring(Math.max(0, divergence)).lines().findFirst().orElse("");
      boolean isOfProduction = divergence >= 0 || headline.startsWith("the implementation ")
          || headline.startsWith("implementation mutant ");
      // Ignore the model's name in the message, so that it is not mistaken for a TLA+ definition of the same name.
      for (MatchResult word : NAME.matcher(headline.replaceFirst("\\bmodel \\S+", "")).results().toList()) {
        String name = word.group();
        Optional<Place> inJava = isOfProduction
            ? find(classes.stream().filter(file -> file.endsWith(name + ".java")).toList(),
                "^([a-z]+ )*(class|record|enum|interface) " + name + "\\b")
            : Optional.empty();
        Optional<Place> found = inJava.isPresent() ? inJava : find(modules, "^" + name + "(\\(.*\\))?\\s*==");
        if (found.isPresent()) {
          return found;
        }
      }
      return model(headline);
    }

    Optional<Place> ofWarning(MessageRow warning) throws IOException {
      for (MatchResult range : RANGE.matcher(warning.text()).results().toList()) {
        Path module = specDir.resolve(range.group(2) + ".tla");
        if (Files.exists(module)) {
          return Optional.of(place(module, Integer.parseInt(range.group(1))));
        }
      }
      return model(String.join(" ", warning.sources()));
    }

    private Optional<Place> model(String headline) throws IOException {
      return Files.exists(specDir.resolve("models.json")) ? manifest(headline) : find(modules, "\\bMODULE\\b");
    }

    private Optional<Place> manifest(String headline) throws IOException {
      for (MatchResult word : NAME.matcher(headline).results().toList()) {
        Optional<Place> entry = find(List.of(specDir.resolve("models.json")), "\"name\":\\s*\"" + word.group() + '"');
        if (entry.isPresent()) {
          return entry;
        }
      }
      return Optional.empty();
    }

    private Optional<Place> find(List<Path> files, String line) throws IOException {
      Pattern wanted = Pattern.compile(line);
      for (Path file : files) {
        List<String> lines = TextFile.readSource(file).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
          if (wanted.matcher(lines.get(i)).find()) {
            return Optional.of(place(file, i + 1));
          }
        }
      }
      return Optional.empty();
    }

    private Place place(Path file, int line) {
      return new Place(root.relativize(file).toString().replace('\\', '/'), line);
    }
  }
}
