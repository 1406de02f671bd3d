package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the root package's Javadoc against the exceptions that the library declares, creates or documents. */
class ExceptionsPageTest {
  private static final Path PAGE = Path.of("main/java/dev/rollcall/package-info.java");
  private static final String TYPE = "([A-Z]\\w+(?:Exception|Error))\\b";
  private static final Pattern NAME = Pattern.compile(TYPE);
  private static final Pattern TERMS = Pattern.compile("<dt>([^<]+)<dd>");
  private static final List<Pattern> USES = List.of(
      Pattern.compile("class (\\w+)\\s+extends\\s+\\w*(?:Exception|Error|Throwable)\\b"),
      Pattern.compile("(?:new|@throws|@link)\\s+(?:\\w+\\.)*" + TYPE),
      Pattern.compile(TYPE + "::new"));

  private static final Set<String> NOT_THROWN_TO_CALLERS = Set.of(
      "Aborted", // Makes checkAsync repeat a check.
      "FrameRefusedException", // Drops the connection of a probe.
      "LinkageError", // Becomes a ClientMissingException.
      "RejectedExecutionException", // Becomes a health issue.
      "RuntimeException", // Stands for any exception in Javadoc.
      "UncheckedIOException"); // Ends the probe thread.

  @Test
  void the_page_lists_exactly_the_exceptions_that_reach_callers() throws IOException {
    Set<String> thrown = new TreeSet<>();
    for (Path source : LinksTest.sources(Path.of("main/java"))) {
      String code = Files.readString(source);
      USES.stream().flatMap(use -> names(use, code)).forEach(thrown::add);
    }
    assertThat(thrown).containsAll(NOT_THROWN_TO_CALLERS);
    thrown.removeAll(NOT_THROWN_TO_CALLERS);
    assertThat(names(TERMS, Files.readString(PAGE)).flatMap(terms -> names(NAME, terms))).as("the list in %s", PAGE)
        .containsExactlyInAnyOrderElementsOf(thrown);
  }

  private static Stream<String> names(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1));
  }
}
