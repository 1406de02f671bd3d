package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class MutantsCommandTest {
  private static Path staleTrace(Path temp) throws IOException {
    return Files.writeString(Files.createDirectory(temp.resolve("traces")).resolve("Stale.itf.json"),
        Files.readString(Path.of("../traces/SecondNodeJoins.itf.json")).replace("\"Active\"", "\"Leaving\""));
  }

  private static CommandRun mutant(Path temp, String option) {
    return CommandRun.of("mutants", "ElectPrimary.vacant", "--in", "production", "--spec", "../../tla", option,
        "--out", temp.resolve("out").toString());
  }

  @Test
  void the_mutants_command_does_not_replay_committed_traces_by_default(@TempDir Path temp) {
    CommandRun run = mutant(temp, "--threads=2");
    assertThat(run.out()).as(run.err()).containsPattern("ok   production: ElectPrimary.vacant .* in Quick");
    assertThat(run.exit()).isEqualTo(Rollcall.VERIFIED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--replay=", "--traces="})
  void the_mutants_command_kills_a_mutant_with_a_supplied_trace_but_fails_if_a_trace_is_outdated(String option,
      @TempDir Path temp) throws IOException {
    assertThat(mutant(temp, option + "../traces/SecondNodeJoins.itf.json").out())
        .containsPattern("ok   production: ElectPrimary.vacant .* of SecondNodeJoins.itf.json");
    Path stale = staleTrace(temp);
    CommandRun run = mutant(temp, option + stale.getParent());
    assertThat(run.out()).as(run.err()).doesNotContain("ok ")
        .contains("no mutant of membership was run: the unmutated code diverges", "replay " + stale);
    assertThat(run.exit()).isEqualTo(Rollcall.VIOLATION);
  }

  @Test
  void the_pin_option_saves_the_counterexample_of_a_spec_mutant_to_a_file(@TempDir Path temp) {
    DoorSpec door = DoorSpec.in(temp);
    CommandRun run = CommandRun.of("mutants", "Acquire.free", "--pin", "--spec", door.directory().toString(),
        "--out", temp.resolve("out").toString());
    assertThat(run.exit()).as(run.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(door.file("mutants/counterexamples.json")).content()
        .isEqualTo("{\n  \"Acquire.free\": [\"Acquire(c = c1)\",\"Acquire(c = c2)\"]\n}\n");
    assertThat(CommandRun.of("mutants", "Settlement.never", "--pin", "--spec", door.directory().toString()).err())
        .contains("leave out --pin");
    assertThat(CommandRun.of("mutants", "--pin", "--prove").exit()).isEqualTo(Rollcall.BAD_INPUT);
  }

  private static CommandRun mutants(DoorSpec door, Path temp, String arguments) {
    return CommandRun.into(temp.resolve("out"), "mutants --spec " + door.directory() + " " + arguments);
  }

  @Test
  void a_named_mutant_that_no_proof_covers_is_refused(@TempDir Path temp) {
    CommandRun run = mutants(DoorSpec.in(temp), temp, "Acquire.free --prove");
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(run.err()).contains("no proof of models.json covers Acquire.free");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--in spec", "--in both", "--pin"})
  void an_invalid_mutant_is_blamed_on_its_file(String option, @TempDir Path temp) {
    DoorSpec door = DoorSpec.in(temp).replacing("mutants/Acquire.limit.mutant", "<= MaxUses", "<= Typo");
    CommandRun run = mutants(door, temp, "Acquire.limit " + option);
    assertThat(run.exit()).as(run.out()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(run.err()).contains("Acquire.limit.mutant: ", "Acquire.limit/Door.tla: line 18", "Typo")
        .containsOnlyOnce("Door.tla");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--in spec", "--prove"})
  void an_invalid_specification_is_bad_input(String option, @TempDir Path temp) {
    String proofs = "\"proofs\": [{\"name\": \"Any\", \"module\": \"Door\", \"cfg\": \"Small.cfg\"}], ";
    DoorSpec door = DoorSpec.in(temp).replacing("models.json", "\"mutants\": [", proofs + "\"mutants\": [")
        .replacing("Door.tla", "UsesAreLimited ==", "Typo == hodler\nUsesAreLimited ==");
    CommandRun run = mutants(door, temp, "Acquire.free " + option);
    assertThat(run.exit()).as(run.out()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(run.err()).contains("Door.tla, line ", "hodler");
  }
}
