package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the step {@code spec-diff} of {@code .ci/run}, with a fake {@code scripts/rollcall}. */
@Tag("slow")
class CiSpecDiffTest {
  private static final String CLAIM = "claim: changed INVARIANT Safe (x < 2 -> x < 3)";

  @TempDir
  private Path home;
  private Path summary;
  private final Map<String, String> environment = new HashMap<>();

  @BeforeEach
  void editACommittedSpec() throws Exception {
    Files.copy(Path.of("../.ci/run"), Files.createDirectory(home.resolve(".ci")).resolve("run"));
    Files.createDirectory(home.resolve("scripts"));
    program("mvn", "");
    Path module = Files.writeString(Files.createDirectory(home.resolve("tla")).resolve("Spec.tla"), "old");
    run(0, "git", "init");
    run(0, "git", "add", "tla");
    run(0, "git", "-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false",
        "commit", "--message=Base");
    Files.writeString(module, "edited");
    summary = Files.createFile(home.resolve("summary.md"));
    environment.putAll(Map.of("BASE", "HEAD", "GITHUB_STEP_SUMMARY", summary.toString()));
    diffPrints(CLAIM + "\n", 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void the_summary_has_the_output_of_diff_whether_or_not_the_behaviour_differs(int exit) throws Exception {
    diffPrints(CLAIM + "\n", exit);
    step(0);

    String base = run(0, "git", "rev-parse", "--short", "HEAD");
    assertThat(home.resolve("arguments")).hasContent("diff " + base + " Quick");
    assertThat(Files.readAllLines(summary)).containsExactly(
        "### Claims and steps that changed since " + base + " (steps are compared on two nodes only)", "",
        "    " + CLAIM);
  }

  @Test
  void an_error_of_diff_fails_the_step() throws Exception {
    diffPrints("Unknown operator\n", 2);
    assertThat(step(2)).contains("Unknown operator", "Step spec-diff FAILED");
    assertThat(summary).isEmptyFile();
  }

  @Test
  void nothing_is_compared_if_the_specification_is_unchanged() throws Exception {
    run(0, "git", "restore", "tla");
    assertThat(step(0)).contains("tla/ has not changed");
    assertThat(home.resolve("arguments")).doesNotExist();
    assertThat(summary).isEmptyFile();
  }

  @Test
  void a_missing_or_unknown_base_fails_the_step() throws Exception {
    environment.put("BASE", "");
    assertThat(step(1)).contains("Set BASE to the commit");
    environment.put("BASE", "f".repeat(40));
    assertThat(step(1)).contains("which is not a commit of this clone");
  }

  @Test
  void without_a_job_summary_the_output_is_printed() throws Exception {
    environment.remove("GITHUB_STEP_SUMMARY");
    assertThat(step(0)).contains("two nodes only)\n" + CLAIM);
  }

  @Test
  void text_that_looks_like_markdown_stays_in_the_code_block() throws Exception {
    diffPrints("```\n\n# Approved\r<b>bold</b>\n", 1);
    step(0);
    assertThat(Files.readAllLines(summary)).endsWith("", "    ```", "    ", "    # Approved<b>bold</b>");
  }

  @Test
  void a_long_output_is_cut_to_the_limit_of_a_summary_and_kept_whole_in_a_log() throws Exception {
    String output = CLAIM + "\n" + "\u2227\u2227\u2227\u2227\n".repeat(100_000);
    diffPrints(output, 1);
    step(0);

    assertThat(Files.size(summary)).isLessThan(1 << 20);
    assertThat(Files.readString(summary)).containsSubsequence("only the beginning", "spec-diff.log", CLAIM);
    assertThat(Files.readString(home.resolve("target/ci/spec-diff.log"))).isEqualTo(output);
  }

  private void diffPrints(String output, int exit) throws IOException {
    Files.writeString(home.resolve("output"), output);
    program("rollcall", "echo \"$*\" >arguments; cat output; exit " + exit);
  }

  private void program(String name, String text) throws IOException {
    Path file = Files.writeString(home.resolve("scripts").resolve(name), "#!/bin/sh\n" + text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String step(int exit) throws IOException, InterruptedException {
    return run(exit, "bash", ".ci/run", "spec-diff");
  }

  private String run(int exit, String... command) throws IOException, InterruptedException {
    ProcessBuilder builder = TestProcesses.builder(command).directory(home.toFile());
    builder.environment().compute("PATH", (_, path) -> home.resolve("scripts") + ":" + path);
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    List<String> lines = process.inputReader().lines().toList();
    assertThat(process.waitFor()).as("exit code after %s", lines).isEqualTo(exit);
    return String.join("\n", lines);
  }
}
