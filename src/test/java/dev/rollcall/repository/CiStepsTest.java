package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that each step of {@code .ci/run} is in its help and in the GitHub workflow, which keeps its reports. */
class CiStepsTest {
  private static final Path SCRIPT = Path.of("../.ci/run");
  private static final Path WORKFLOW = Path.of("../.github/workflows/ci.yml");
  private static final String DEFINITION = "^step_([a-z-]+)\\(\\)";

  /** {@code FullSetJobsTest} checks the jobs into which the workflow divides the step "full". */
  @Test
  void the_workflow_runs_every_step() throws IOException {
    List<String> undivided = names(SCRIPT, DEFINITION).stream().filter(step -> !step.equals("full")).toList();

    assertThat(names(WORKFLOW, "^[^#\n]*(?:\\{step:|run: \\.ci/run) ([a-z-]+)")).hasSameElementsAs(undivided);
  }

  @Test
  void every_job_keeps_its_reports_when_it_fails() throws IOException {
    List<String> restOfEachJob = names(WORKFLOW, "(run: \\.ci/run .*\n(?: {6}.*\n)*)");
    assertThat(restOfEachJob).isNotEmpty()
        .allSatisfy(rest -> assertThat(rest).containsSubsequence("- if: always()", "uses: actions/upload-artifact"));
  }

  /** A merge queue waits for ever without the trigger, and counts a skipped job as passed. */
  @Test
  void a_merge_queue_runs_exactly_the_jobs_of_a_pull_request() throws IOException {
    assertThat(names(WORKFLOW, "^  (\\w+):")).contains("pull_request", "merge_group");
    assertThat(names(WORKFLOW, "^    if: (.*)")).isNotEmpty().allSatisfy(condition -> assertThat(
        condition.contains("== 'merge_group'")).as(condition).isEqualTo(condition.contains("== 'pull_request'")));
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
