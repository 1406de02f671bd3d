package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DiffCommandTest {
  @TempDir
  private Path temp;
  private DoorSpec door;

  @BeforeEach
  void commitASpec() throws IOException, InterruptedException {
    door = DoorSpec.in(temp);
    git("init", "--quiet");
    git("add", ".");
    git("-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "--quiet", "--message", "One");
  }

  private void git(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(List.of(arguments));
    assertThat(TestProcesses.builder(command).directory(temp.toFile()).inheritIO().start().waitFor()).isZero();
  }

  private CommandRun diff(String base) {
    return CommandRun.of("diff", base, "--spec", door.directory().toString(), "--out", temp.resolve("out").toString());
  }

  @Test
  void an_unchanged_spec_has_no_differences() {
    CommandRun run = diff("HEAD");
    assertThat(run.out()).as(run.err()).startsWith("No behaviour differs in 1 model.");
    assertThat(run.exit()).isZero();
  }

  @Test
  void a_model_that_cannot_be_compared_does_not_pass() {
    door.replacing("Door.tla", "[][Next]_vars", "[][Next]_vars /\\ SF_vars(Next)");
    CommandRun run = diff("HEAD");
    assertThat(run.out()).as(run.err()).contains("1 could not be compared");
    assertThat(run.exit()).isEqualTo(Rollcall.VIOLATION);
  }

  private void writeCounter(String project, String library, int limit) throws IOException {
    Path spec = Files.createDirectories(temp.resolve(project + "/spec"));
    Files.write(spec.resolve("Counter.tla"), List.of("---- MODULE Counter ----", "EXTENDS Naturals, Limits",
        "VARIABLE n", "Init == n = 0", "Next == n < Limit /\\ n' = n + 1", "===="));
    Files.writeString(spec.resolve("Counter.cfg"), "INIT Init NEXT Next");
    Files.write(Files.createDirectories(temp.resolve(project + "/" + library)).resolve("Limits.tla"),
        List.of("---- MODULE Limits ----", "Limit == " + limit, "===="));
  }

  private CommandRun diffCounter(String base, String library) {
    return CommandRun.of("diff", base, "--spec", temp.resolve("new/spec/Counter.tla").toString(),
        "--library", temp.resolve("new/" + library).toString(), "--out", temp.resolve("out").toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"lib", "spec/lib"})
  void each_version_has_its_own_library(String library) throws IOException, InterruptedException {
    writeCounter("old", library, 2);
    writeCounter("new", library, 2);
    git("add", ".");
    git("-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "--quiet", "--message", "Two");
    assertThat(diffCounter("HEAD", library).out()).startsWith("No behaviour differs");

    writeCounter("new", library, 3);
    for (String base : List.of("HEAD", temp + "/old/spec", temp + "/old/spec/Counter.tla")) {
      CommandRun run = diffCounter(base, library);
      assertThat(run.out()).as(run.err()).containsPattern("states +3 +4").doesNotContain("Both versions");
      assertThat(run.exit()).isEqualTo(1);
    }

    writeCounter("new", "downloaded", 3);
    assertThat(diffCounter("HEAD", "downloaded").out()).startsWith("Both versions use the library ");
  }

  @Test
  void both_versions_get_the_untracked_files_of_a_library() throws IOException, InterruptedException {
    writeCounter("new", "lib", 2);
    Files.writeString(temp.resolve("new/lib/.gitignore"), "Limits.tla");
    git("add", ".");
    git("-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "--quiet", "--message", "Two");
    CommandRun run = diffCounter("HEAD", "lib");
    assertThat(run.out()).as(run.err()).startsWith("No behaviour differs");
  }

  @Test
  void diff_fails_if_a_new_action_is_never_taken() {
    door.replacing("Door.tla", "Next == ", "Jam == holder = Clients /\\ UNCHANGED vars\nNext == Jam \\/ ");
    CommandRun run = diff("HEAD");
    assertThat(run.out()).as(run.err()).contains("never fires: Jam (Door.tla) in Small")
        .doesNotContain("No behaviour differs");
    assertThat(run.exit()).isEqualTo(1);
  }

  @Test
  void a_new_variable_is_reported_in_the_text_json_and_html_diffs() {
    door.replacing("Door.tla", "  holder,\n", "  holder, other,\n").replacing("Door.tla", "<<holder, uses>>",
        "<<holder, other, uses>>").replacing("Door.tla", "/\\ holder = {}\n  /\\ uses = ",
            "/\\ holder = {}\n  /\\ other = 0\n  /\\ uses = ")
        .replacing("Door.tla", "  /\\ holder' =",
            "  /\\ UNCHANGED other\n  /\\ holder' =");
    CommandRun run = diff("HEAD");
    assertThat(run.out()).as(run.err()).contains("changed definition Init (Door.tla)\n  + other = 0\n",
        "variable + other");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(temp.resolve("out/diff.json")).content().contains("\"variables\" : [ \"+ other\" ]");
    assertThat(temp.resolve("out/diff.html")).content().contains("What has changed since HEAD", "variable + other");
  }

  @ParameterizedTest
  @ValueSource(strings = {"nowhere", "", "src"})
  void diff_reports_an_input_error_if_its_baseline_is_neither_a_git_revision_nor_a_spec_directory(String base) {
    CommandRun run = diff(base);
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err())
        .startsWith("error: '" + base + "' is not a directory with a models.json, nor a revision that has ")
        .contains("not a valid object name");
  }

  @Test
  void an_error_in_a_configuration_names_its_file_and_revision_and_no_temporary_copy() throws Exception {
    String sound = Files.readString(door.file("Small.cfg"));
    door.with("Small.cfg", "SPECIFICATION Spec", "(* never closed");
    assertThat(diffOfModule().err()).startsWith("error: " + door.file("Small.cfg") + ": line 2");

    git("-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "--quiet", "--all", "--message", "Two");
    door.with("Small.cfg", sound);
    assertThat(List.of(diff("HEAD"), diffOfModule()))
        .allSatisfy(run -> assertThat(run.err()).startsWith("error: HEAD:Small.cfg: line 2"));
  }

  private CommandRun diffOfModule() {
    return CommandRun.of("diff", "HEAD", "--spec", door.file("Door.tla").toString(), "--cfg",
        door.file("Small.cfg").toString(), "--out", temp.resolve("out").toString());
  }
}
