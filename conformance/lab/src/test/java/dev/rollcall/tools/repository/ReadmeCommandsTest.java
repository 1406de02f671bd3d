package dev.rollcall.tools.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's commands on the model Quick, and compares their output with its excerpts. */
@Tag("slow")
class ReadmeCommandsTest {
  @TempDir
  private Path results;

  @Test
  void check_export_and_replay_produce_the_documented_output_and_trace() throws IOException {
    follow("check", 0);
    follow("export", 0);
    follow("replay", 0);
    assertThat(results.resolve("traces/covering-Quick/00000.itf.json")).content()
        .containsPattern(pattern(shown("```json\n([^`]+)").group(1).replaceAll("\\s", "")));
  }

  @Test
  void a_removed_guard_prints_the_documented_divergence() throws IOException {
    follow("explore", 1);
  }

  /** A passing run reproduces the pins, so this needs no run. */
  @Test
  void the_invariants_are_asserted_in_the_documented_number_of_states() throws IOException {
    Path spec = Path.of("../../tla");
    for (String invariant : List.of("NoSplitBrain", "MembershipConsistency")) {
      long states = Manifest.read(spec).modelsOf(ModelSet.QUICK).stream()
          .filter(model -> model.system().equals("membership") && model.conformance())
          .filter(model -> model.config(spec).properties().contains(invariant))
          .mapToLong(Manifest.Model::distinct).sum();
      assertThat(shown("ok +" + invariant + " +asserted in (\\S+ states)").group(1))
          .isEqualTo(TextLayout.count(states, "state"));
    }
  }

  @Test
  void the_manual_explains_each_kind_of_evidence_in_a_pass() throws IOException {
    String pass = Files.readString(Path.of("../engine/src/test/resources/report/brief.txt"));
    List<String> kinds = Pattern.compile("(?m)^ok {3}([a-z].*?) {2}").matcher(pass).results()
        .map(line -> "ok " + line.group(1)).toList();
    assertThat(kinds).isNotEmpty()
        .isSubsetOf(Page.read(Path.of("../../docs/running-checks.md")).column("Reading the result", 0));
  }

  private void follow(String command, int exit) throws IOException {
    Matcher shown = shown("\\$ scripts/rollcall (" + command + " .*)\n([^$`]+)");
    CommandRun run = CommandRun.of(Stream.of((shown.group(1) + " --spec ../../tla --out target/rollcall").split(" "))
        .map(word -> word.replace("target/rollcall", results.toString())).toArray(String[]::new));
    assertThat(run.exit()).as("%s", run).isEqualTo(exit);
    assertThat(run.out()).containsPattern(pattern(shown.group(2)));
  }

  private static Matcher shown(String regex) throws IOException {
    Matcher shown = Pattern.compile(regex).matcher(Files.readString(Path.of("../../README.md")));
    assertThat(shown.find()).as("README.md contains %s", regex).isTrue();
    return shown;
  }

  /** Converts an excerpt to a regex, in which an ellipsis matches any text. */
  private static String pattern(String excerpt) {
    return Stream.of(excerpt.split("[.]{3}")).map(Pattern::quote).collect(Collectors.joining("(?s:.*?)"));
  }
}
