package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the commands say about a model that has no state. */
@Tag("slow")
class NothingToCheckTest {
  @TempDir
  private Path temp;

  private Path writeModel(String body, String config) throws IOException {
    Files.writeString(temp.resolve("Empty.cfg"), config);
    Files.writeString(temp.resolve("models.json"), """
        {"models": [{"name": "Empty", "system": "locks", "module": "Empty", "set": "quick", "conformance": false}]}""");
    return Files.writeString(temp.resolve("Empty.tla"), "---- MODULE Empty ----\n" + body + "\n====\n");
  }

  private String run(int exit, Path spec, String... command) {
    CommandRun run = CommandRun.of(Stream.concat(Stream.of(command),
        Stream.of("--spec", spec.toString(), "--out", temp.resolve("out").toString())).toArray(String[]::new));
    assertThat(run.exit()).as("%s", run).isEqualTo(exit);
    return run.out() + run.err();
  }

  @Test
  void a_model_of_assumptions_passes_once_it_is_pinned() throws IOException {
    writeModel("ASSUME {} \\subseteq {1}", "");

    assertThat(run(1, temp, "check")).contains("only the pin is missing");
    run(0, temp, "check", "--pin", "Empty");
    assertThat(run(0, temp, "check")).contains("ok   Empty");
  }

  @Test
  void the_export_of_a_listed_model_without_an_initial_state_is_bad_input() throws IOException {
    writeModel("VARIABLE x\nInit == x \\in {}\nNext == x' = x", "INIT Init NEXT Next");

    assertThat(run(2, temp, "export", "--covering", "Empty")).contains("no initial state");
  }

  @Test
  void a_corrected_model_can_be_compared_with_the_version_that_had_no_initial_state() throws IOException {
    String body = "VARIABLE x\nInit == x \\in %s\nNext == x' = x";
    Path earlier = Files.createDirectory(temp.resolve("earlier"));
    Files.copy(writeModel(body.formatted("{}"), "INIT Init NEXT Next"), earlier.resolve("Empty.tla"));
    Path corrected = writeModel(body.formatted("{1}"), "INIT Init NEXT Next");

    assertThat(run(1, corrected, "diff", earlier.toString())).contains("Behaviour differs", "no initial state");
  }

  @Test
  void exploration_advises_translating_an_algorithm() throws IOException {
    Path module = writeModel("(* --algorithm Empty\nbegin Step: skip;\nend algorithm; *)", "");

    assertThat(run(2, module, "explore", "--exec", "cat")).contains("no initial state", "is not translated yet");
  }
}
