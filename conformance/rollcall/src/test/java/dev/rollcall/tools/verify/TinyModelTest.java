package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests otherwise slow commands on a model with only a few states. */
class TinyModelTest {
  @TempDir
  private Path temp;

  private Path specs;

  @BeforeEach
  void writeTheModel() throws IOException {
    specs = TinyModel.write(temp.resolve("tla"));
  }

  private CommandRun run(String... command) {
    return CommandRun.of(Stream.concat(Stream.of(command),
        Stream.of("--spec", specs.toString(), "--out", temp.resolve("out").toString())).toArray(String[]::new));
  }

  @Test
  @Tag("slow")
  void a_failed_verification_prints_its_tables_only_with_the_details_option() {
    CommandRun brief = run("verify", "--quick", "--no-fail-fast");
    assertThat(brief.exit()).as(brief.err()).isEqualTo(Rollcall.VIOLATION);
    assertThat(brief.out()).contains("FAIL The specification is wrong: this set has no witness",
        "\nNOT VERIFIED (quick)", "FoundationDB not run")
        .doesNotContain("Model checking (TLC)");
    assertThat(brief.err()).contains(" s  failed: this set has no witness");
    assertThat((brief.err() + brief.out()).lines()).hasSizeLessThanOrEqualTo(40);
    assertThat(run("verify", "--quick", "--no-fail-fast", "--details").out()).contains("Model checking (TLC)",
        "FAIL this set has no witness", "\nNOT VERIFIED (quick)");
  }

  @Test
  void check_prints_a_counterexample_before_the_counts_of_the_actions() throws IOException {
    Path module = specs.resolve("MCClusterMembership.tla");
    Files.writeString(module, Files.readString(module).replaceFirst("\n====", "\nNoViews == viewNumber = 0$0"));
    Path config = specs.resolve("Tiny.cfg");
    Files.writeString(config, Files.readString(config) + "  NoViews\n");

    CommandRun ofModule = CommandRun.of("check", "--spec=" + module, "--cfg=" + config, "--out=" + temp.resolve("out"));

    assertThat(Stream.of(run("check", "Tiny"), ofModule)).allSatisfy(check -> assertThat(check.out())
        .containsSubsequence("FAIL Tiny", "NoViews is violated", ".itf.json", "never taken"));
  }

  @Test
  void on_github_a_failed_verification_is_annotated_and_summarized() throws IOException {
    Path summary = temp.resolve("summary.md");
    Path module = Files.writeString(temp.resolve("Bad.tla"), "---- MODULE Bad ----\nSpec == Undefined\n====\n");
    Files.writeString(temp.resolve("Bad.cfg"), "SPECIFICATION Spec");

    CommandRun run = CommandRun.of(Map.of("GITHUB_ACTIONS", "true", "GITHUB_STEP_SUMMARY", summary.toString()),
        "verify", "--spec", module.toString(), "--out", temp.resolve("out").toString());

    assertThat(run.out()).as(run.err()).contains("::error");
    assertThat(summary).content().contains("NOT VERIFIED");
  }

  @Test
  @Tag("slow")
  void deep_verification_explores_the_implementation_and_refuses_properties_that_it_cannot_check() throws IOException {
    CommandRun none = run("verify", "--deep", "--minutes", "1");
    assertThat(none.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(none.err()).contains("no model of", "is in the set \"deep\"");

    Files.writeString(specs.resolve("models.json"),
        TinyModel.MODELS.replace("\"set\": \"quick\"", "\"set\": \"deep\""));
    CommandRun refused = run("verify", "--deep", "--minutes", "1");
    assertThat(refused.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(refused.err()).contains("model Tiny has properties that --deep cannot check", "WITHOUT TypeOK")
        .doesNotContain("NoSplitBrain");

    Path config = specs.resolve("Tiny.cfg");
    Files.writeString(config, Files.readString(config).replace("TypeOK", ""));
    CommandRun done = run("verify", "--deep", "--minutes", "1");
    assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(done.out()).contains("29 states", "8 steps deep, explored exhaustively");
  }

  @Test
  @Tag("slow")
  void diff_writes_a_page_with_the_steps_that_only_one_version_allows() throws IOException {
    Path before = TinyModel.write(temp.resolve("before"));
    Path module = specs.resolve("ClusterMembership.tla");
    Files.writeString(module, Files.readString(module).replace("registry[n] \\in {\"Joining\", \"Active\"}\n  /\\ IF",
        "registry[n] = \"Active\"\n  /\\ IF"));

    CommandRun done = run("diff", before.toString(), "Tiny");

    Path page = temp.resolve("out/diff.html");
    assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VIOLATION);
    assertThat(done.out()).contains("changed action NodeLeave(p)", "no longer allowed: NodeLeave(")
        .endsWith("Report: " + page + "\n");
    assertThat(page).content().contains("\"name\":\"NodeLeave-before\"", "\"group\":\"No longer allowed\"");
  }
}
