package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks docs/troubleshooting.md against the logging calls in the library's sources. */
class LogEventsPageTest {
  private static final Path PAGE = Path.of("../docs/troubleshooting.md");
  private static final Pattern LISTED = Pattern.compile("(\\*\\*)?`([^`]+)`");

  /** Matches the start of a string literal, and captures the event: the text before any context or punctuation. */
  private static final String EVENT = "\\s*\"([^\"]+?)(?: ?\"| (?:\\w+=)?\\{}|[,;:] )";
  private static final Pattern CALL =
      Pattern.compile("(?:\\.|::)(warn|error|atWarn|atError|atLevel)\\b(?:\\(" + EVENT + ")?");

  /** The files that pass a warning to the logger indirectly, and where the names of their events stand. */
  private static final Map<String, Pattern> INDIRECT_WARNINGS = Map.of(
      "StartWatch.java", Pattern.compile("report\\(\\s*actor," + EVENT),
      "NetworkSetup.java", Pattern.compile("(?:warnings\\.accept\\(|String late =)" + EVENT));

  private final List<Path> sources = LinksTest.sources(Path.of("main/java"));

  LogEventsPageTest() throws IOException {}

  @Test
  void the_page_lists_exactly_the_warnings_and_errors_that_are_logged() throws IOException {
    Set<String> logged = new TreeSet<>();
    for (Path source : sources) {
      matches(CALL, source).stream().filter(call -> call.group(2) != null)
          .forEach(call -> logged.add(call.group(1) + ": " + call.group(2)));
      Pattern indirect = INDIRECT_WARNINGS.get(source.toFile().getName());
      if (indirect != null) {
        matches(indirect, source).forEach(warning -> logged.add("warn: " + warning.group(1)));
      }
    }
    assertThat(listedEvents()).as("the events in %s", PAGE).isNotEmpty().containsExactlyInAnyOrderElementsOf(logged);
  }

  @Test
  void only_the_known_forwarders_log_without_naming_the_event() throws IOException {
    List<String> unnamed = new ArrayList<>();
    for (Path source : sources) {
      matches(CALL, source).stream().filter(call -> call.group(2) == null)
          .forEach(call -> unnamed.add(source.getFileName() + " " + call.group(1)));
    }
    assertThat(unnamed).as("calls whose event cannot be checked; start the message with a string literal")
        .containsExactlyInAnyOrder(
            "FailureLog.java warn", "FailureLog.java error", "StartWatch.java warn", "FdbClient.java warn");
  }

  /** Returns the events in the second column of the table, where errors are bold. */
  private static List<String> listedEvents() throws IOException {
    return Files.readAllLines(PAGE).stream().dropWhile(line -> !line.startsWith("| health issue | log event |"))
        .takeWhile(line -> line.startsWith("|")).flatMap(row -> LISTED.matcher(row.split("\\|", -1)[2]).results())
        .map(event -> (event.group(1) == null ? "warn: " : "error: ") + event.group(2)).toList();
  }

  private static List<MatchResult> matches(Pattern pattern, Path file) throws IOException {
    return pattern.matcher(Files.readString(file)).results().toList();
  }
}
