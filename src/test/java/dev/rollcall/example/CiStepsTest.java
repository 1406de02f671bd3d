package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that no step of {@code .ci/run} is missing from its help or from the GitHub workflow. */
class CiStepsTest {
  private static final Path SCRIPT = Path.of("../.ci/run");
  private static final Path WORKFLOW = Path.of("../.github/workflows/ci.yml");
  private static final String DEFINITION = "^step_([a-z-]+)\\(\\)";

  @Test
  void the_workflow_runs_every_step() throws IOException {
    assertThat(names(WORKFLOW, "^[^#\n]*(?:\\{step:|run: \\.ci/run) ([a-z-]+)"))
        .hasSameElementsAs(names(SCRIPT, DEFINITION));
  }

  @Test
  void the_help_lists_every_step() throws IOException {
    assertThat(names(SCRIPT, "^  ([a-z-]+)  +\\w")).isNotEmpty().isEqualTo(names(SCRIPT, DEFINITION));
  }

  /** Returns the first group of each match. */
  private static List<String> names(Path file, String regex) throws IOException {
    return Pattern.compile(regex, Pattern.MULTILINE).matcher(Files.readString(file)).results()
        .map(match -> match.group(1)).toList();
  }
}
