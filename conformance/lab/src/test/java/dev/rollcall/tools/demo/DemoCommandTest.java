package dev.rollcall.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.operate.CommandFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DemoCommandTest {
  private final CommandFixture world = new CommandFixture();

  private CommandRun demo(String options) {
    return world.run(("demo " + options).strip().split(" "));
  }

  @Test
  void the_demo_succeeds_and_suggests_further_commands() {
    CommandRun run = demo("");
    assertThat(run.err()).isEmpty();
    assertThat(run.exit()).isZero();
    assertThat(run.out()).startsWith("Five members, virtual time, seed 1\n").doesNotContain("\u001b")
        .contains("\nAll held, with seed 1.\n", "\nWhat to try next\n");
    assertThat(world.nanos()).as("no delays without a terminal").isZero();
  }

  @Test
  @Tag("slow")
  void on_a_terminal_the_demo_is_paced_and_coloured() {
    world.interactive = true;
    assertThat(demo("").out()).contains("\u001b[");
    long took = world.nanos();
    assertThat(took / 1_000_000_000).isBetween(25L, 45L);
    assertThat(demo("--no-color --speed 12").out()).doesNotContain("\u001b");
    assertThat(world.nanos() - took).isLessThan(took);
    long before = world.nanos();
    assertThat(demo("--fast").out()).contains("\u001b[");
    assertThat(world.nanos()).isEqualTo(before);
  }

  @Test
  @Tag("slow")
  void the_seed_determines_the_random_fault_schedule() {
    CommandRun run = demo("--storm --minutes 5 --seed 7");
    assertThat(run.exit()).isZero();
    assertThat(run.out()).contains("seed 7", "Random faults for 5 minutes")
        .isEqualTo(demo("--storm --minutes 5 --seed 7").out())
        .isNotEqualTo(demo("--storm --minutes 5 --seed 8").out());
  }

  @Test
  @Tag("slow")
  void if_a_necessary_guard_is_removed_the_demo_reports_a_violation_and_how_to_reproduce_it() {
    CommandRun run = demo("--without NodeJoin.first --seed 3");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out()).contains("FAIL NoSplitBrain",
        "VIOLATED with seed 3. To see it again: scripts/rollcall demo --seed 3 --without NodeJoin.first\n");
    assertThat(demo("--without SendHeartbeat.alive --storm --minutes 60").out())
        .contains("scripts/rollcall demo --seed 1 --storm --minutes 60 --without SendHeartbeat.alive\n");
  }

  @Test
  @Tag("slow")
  void the_demo_suggests_the_mutants_command_if_removing_a_guard_causes_no_violation() {
    CommandRun run = demo("--without SyncViews.owns");
    assertThat(run.exit()).isZero();
    assertThat(run.out()).contains("To see a run that does: scripts/rollcall mutants SyncViews.owns\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--without SendHeartbeat.lease", "--without Watched.lease"})
  void the_error_for_an_invalid_value_names_the_option(String options) {
    CommandRun run = demo(options);
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains(options.split(" ")[0]).doesNotContain("\tat ");
    assertThat(run.out()).isEmpty();
  }

  /** In the README's excerpt, a line of three dots stands for omitted output. */
  @Test
  void the_readme_excerpt_matches_the_demo_output() throws IOException {
    String readme = Files.readString(Path.of("..", "..", "README.md"));
    String opening = "$ scripts/rollcall demo\n";
    assertThat(readme).contains(opening);
    String block = readme.substring(readme.indexOf(opening) + opening.length());
    String rest = demo("").out();
    for (String part : block.substring(0, block.indexOf("```")).split("(?m)^\\.\\.\\.\n")) {
      assertThat(rest).contains(part);
      rest = rest.substring(rest.indexOf(part) + part.length());
    }
  }
}
