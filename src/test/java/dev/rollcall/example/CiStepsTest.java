package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the steps of {@code .ci/run} and the jobs of the GitHub workflow equal. */
class CiStepsTest {
  private static final Path SCRIPT = Path.of("../.ci/run");
  private static final Path WORKFLOW = Path.of("../.github/workflows/ci.yml");
  private static final String DEFINITION = "^step_([a-z-]+)\\(\\)";

  @Test
  void a_push_has_a_job_for_each_default_step_and_membership_is_the_first() throws IOException {
    assertThat(names(WORKFLOW, "^ +- \\{step: ([a-z-]+), jdk: 17,")).startsWith("membership")
        .containsExactlyInAnyOrderElementsOf(names(SCRIPT, "^  (?:run|start_background) ([a-z][a-z -]+)"));
    assertThat(WORKFLOW).content().contains("run: .ci/run ${{ matrix.step }}\n");
  }

  @Test
  void the_workflow_runs_every_step_and_no_check_of_its_own() throws IOException {
    assertThat(names(WORKFLOW, "^[^#\n]*(?:\\{step:|run: \\.ci/run) ([a-z-]+)"))
        .hasSameElementsAs(names(SCRIPT, DEFINITION));
    assertThat(WORKFLOW).content().doesNotContain("mvn ", "scripts/");
  }

  @Test
  void the_help_lists_every_step() throws IOException {
    assertThat(names(SCRIPT, "^  ([a-z-]+)  +\\w")).isNotEmpty().isEqualTo(names(SCRIPT, DEFINITION));
  }

  /** Returns the words in the first group of each match. */
  private static List<String> names(Path file, String regex) throws IOException {
    return Pattern.compile(regex, Pattern.MULTILINE).matcher(Files.readString(file)).results()
        .flatMap(match -> Stream.of(match.group(1).split(" "))).toList();
  }
}
