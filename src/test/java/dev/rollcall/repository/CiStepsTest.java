package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each step of {@code .ci/run} is in its help and in a GitHub workflow, which keeps its reports. */
class CiStepsTest {
  private static final Path SCRIPT = Path.of("../.ci/run");
  private static final Path CI = Path.of("../.github/workflows/ci.yml");
  private static final Path NIGHTLY = CI.resolveSibling("nightly.yml");
  private static final String TRIGGER = "^  (push|pull_request|merge_group|schedule):";
  private static final String DEFINITION = "^step_([a-z-]+)\\(\\)";

  /** {@code FullSetJobsTest} checks the jobs into which the nightly workflow divides the step "full". */
  @Test
  void the_workflows_run_every_step() throws IOException {
    List<String> undivided = names(SCRIPT, DEFINITION).stream().filter(step -> !step.equals("full")).toList();

    assertThat(inWorkflows("^[^#\n]*(?:\\{step:|run: \\.ci/run) ([a-z-]+)")).hasSameElementsAs(undivided);
  }

  @Test
  void every_job_keeps_its_reports_when_it_fails() throws IOException {
    List<String> restOfEachJob = inWorkflows("(run: \\.ci/run .*\n(?: {6}.*\n)*)");
    assertThat(restOfEachJob).isNotEmpty()
        .allSatisfy(rest -> assertThat(rest).containsSubsequence("- if: always()", "uses: actions/upload-artifact"));
  }

  /** A merge queue waits for ever without the trigger, and counts a skipped job as passed. */
  @ParameterizedTest
  @ValueSource(strings = {".github/workflows/ci.yml", "conformance/examples/verify.yml",
      "src/it/own-class/.github/workflows/conformance.yml"})
  void a_merge_queue_runs_exactly_the_jobs_of_a_pull_request(String workflow) throws IOException {
    assertThat(names(Path.of("..", workflow), TRIGGER)).contains("pull_request", "merge_group");
    assertThat(names(Path.of("..", workflow), "^    if: (.*)")).isEmpty();
  }

  @Test
  void a_pull_request_is_compared_with_a_base_that_the_job_has_fetched() throws IOException {
    assertThat(names(CI, "^  spec-diff:\n((?: {4}.*\n)+)")).singleElement().asString()
        .containsSubsequence("timeout-minutes: ", "fetch-depth: 2", "BASE: HEAD^", "run: .ci/run spec-diff");
  }

  /** GitHub disables a whole workflow that has a schedule after 60 days without activity. */
  @Test
  void only_the_nightly_workflow_has_a_schedule() throws IOException {
    assertThat(names(CI, TRIGGER)).doesNotContain("schedule");
    assertThat(names(NIGHTLY, TRIGGER)).containsExactly("schedule");
  }

  @Test
  void both_workflows_keep_the_same_reports() throws IOException {
    String reports = "&reports \\|\n((?: {12}.*\n)+)";
    assertThat(names(NIGHTLY, reports)).isNotEmpty().isEqualTo(names(CI, reports));
  }

  @Test
  void the_help_lists_every_step() throws IOException {
    assertThat(names(SCRIPT, "^  ([a-z-]+)  +\\w")).isNotEmpty().isEqualTo(names(SCRIPT, DEFINITION));
  }

  private static List<String> inWorkflows(String regex) throws IOException {
    return Stream.concat(names(CI, regex).stream(), names(NIGHTLY, regex).stream()).toList();
  }

  /** Returns the first group of each match. */
  private static List<String> names(Path file, String regex) throws IOException {
    return Pattern.compile(regex, Pattern.MULTILINE).matcher(Files.readString(file)).results()
        .map(match -> match.group(1)).toList();
  }
}
