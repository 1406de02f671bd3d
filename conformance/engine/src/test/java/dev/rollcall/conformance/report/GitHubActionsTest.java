package dev.rollcall.conformance.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GitHubActionsTest {
  @TempDir
  private Path root;

  @BeforeEach
  void createRepository() throws IOException {
    Files.createDirectories(root.resolve(".git"));
    write("spec, old/Lock.tla", "VARIABLE holder\n\nAcquire(c) ==\n  holder = c\nSafe == TRUE\nSmall == 1\n");
    write("spec, old/models.json", "{\n{\"name\": \"Small\"}}");
    write("src/Acquire.java", "/** Of class Acquire. */\n\npublic final class Acquire {}\n");
    write("target/it/Release.java", "class Release {}\n");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private String report(String problem, Map<String, String> environment) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    GitHubActions.report(Verdict.unreadable("quick", 1, problem), root.resolve("spec, old"), Optional.empty(),
        environment, new PrintStream(out, true, StandardCharsets.UTF_8));
    return out.toString(StandardCharsets.UTF_8).strip();
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {
      "Lock.tla, line 4: Unknown operator; Lock.tla,line=4",
      "Lock.tla, line 3, column 8: syntax error; Lock.tla,line=3",
      "model Small: Lock.tla, line 2: Unknown operator; Lock.tla,line=2",
      "model Small: Safe is violated after 3 steps; Lock.tla,line=5",
      "Lock is not proved: after Acquire(c = c1), Safe may not hold (Lock.tla, line 5); Lock.tla,line=5",
      "model Small: distinct states: found 5, the manifest says 4; models.json,line=2",
      "spec mutant Acquire.free (It is taken.) was not refuted by Safe; Lock.tla,line=3"})
  void the_github_annotation_for_a_spec_problem_points_to_its_source_line(String problem, String place)
      throws IOException {
    assertThat(report(problem, Map.of("GITHUB_ACTIONS", "true")))
        .isEqualTo("::error file=spec%2C old/" + place + "::" + problem);
  }

  @ParameterizedTest
  @CsvSource({"Safe is violated after 1 step, line=3", "no step is possible after 2 steps, line=2"})
  void the_annotation_for_a_model_without_a_manifest_points_into_its_own_modules(String problem, String line)
      throws IOException {
    write("team/Another.tla", "Safe == TRUE\n");
    write("team/Ours.tla", "\n---- MODULE Ours ----\nSafe == FALSE\n====\n");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    GitHubActions.report(Verdict.unreadable("standard", 1, "model Ours: " + problem), root.resolve("team"),
        Optional.of(List.of(root.resolve("team/Ours.tla"))), Map.of("GITHUB_ACTIONS", "true"),
        new PrintStream(out, true, StandardCharsets.UTF_8));
    assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("::error file=team/Ours.tla," + line + "::");
  }

  @Test
  void the_github_annotation_for_a_divergence_points_to_the_java_class_that_implements_the_action() throws IOException {
    assertThat(report("the implementation diverges from model Small:\n\nDIVERGED  in state 1, trying Acquire(c = "
        + "100%): Safe",
        Map.of("GITHUB_ACTIONS", "true"))).isEqualTo("::error file=src/Acquire.java,line=3::"
            + "the implementation diverges from model Small:%0ADIVERGED  in state 1, trying Acquire(c = 100%25): "
            + "Safe");
  }

  @Test
  void a_problem_without_a_source_location_still_gets_a_github_annotation() throws IOException {
    assertThat(report("Release is nowhere", Map.of("GITHUB_ACTIONS", "true"))).isEqualTo("::error::Release is nowhere");
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {"members: Safe is violated; ::error file=spec%2C old/Lock.tla,line=5::",
      "members: waited 2 s for Acquire; ::error::"})
  void the_annotation_for_a_simulation_points_only_to_a_violated_property(String problem, String start)
      throws IOException {
    Verdict verdict = Verdict.unreadable("quick", 1, problem)
        .withSimulations(List.of(new Verdict.SimulationRow("members", false, 1, 1, 1, "")));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    GitHubActions.report(verdict, root.resolve("spec, old"), Optional.empty(), Map.of("GITHUB_ACTIONS", "true"),
        new PrintStream(out, true, StandardCharsets.UTF_8));
    assertThat(out.toString(StandardCharsets.UTF_8)).startsWith(start + problem);
  }

  @Test
  void the_job_summary_is_appended_to_its_file_without_printing_anything() throws IOException {
    write("summary.md", "before\n");
    assertThat(report("a < b", Map.of("GITHUB_STEP_SUMMARY", root.resolve("summary.md").toString()))).isEmpty();
    assertThat(root.resolve("summary.md")).content().startsWith("before\n### NOT VERIFIED (quick)")
        .contains("<pre>a &lt; b</pre>");
  }
}
