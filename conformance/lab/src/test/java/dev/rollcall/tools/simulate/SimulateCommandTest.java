package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.scenario.GuaranteeScenario;
import dev.rollcall.tools.simulate.scenario.GuaranteeScenario.Outcome;
import dev.rollcall.tools.simulate.scenario.ScenarioFailure;
import dev.rollcall.tools.simulate.schedule.ScheduleFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the options and output of {@code rollcall simulate}. */
class SimulateCommandTest {
  @TempDir
  private Path temp;

  private CommandRun simulate(String options) {
    return CommandRun.into(temp, "simulate " + options);
  }

  @Test
  @Tag("slow")
  void the_summary_counts_the_injected_faults() {
    CommandRun run = simulate("--seeds 5 --faults HangReads=8");
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(run.out()).contains("fault or request", "NodeCrash", "FailReads", "HangReads", "Request",
        "PrimaryResign performed",
        "ok   0 of 5 schedules failed; ", "times faster than real time");
  }

  @Test
  @Tag("slow")
  void simulate_saves_a_shrunk_schedule_that_reproduces_the_failure() throws IOException {
    CommandRun run = simulate("--seeds 4 --without SendHeartbeat.alive");
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(Rollcall.VIOLATION);
    assertThat(run.out()).contains("minimized in ", "Timeline in s", "VIOLATED ", "FailedMeansLeaseOver");
    String repeat = run.out().lines().filter(line -> line.contains("repeat with: ")).findFirst().orElseThrow()
        .replaceFirst(".*scripts/rollcall simulate ", "");
    Path saved = Path.of(repeat.split(" ")[1]);
    assertThat(ScheduleFile.read(saved.toString(), Files.readString(saved)).entries()).hasSizeLessThan(5);
    CommandRun again = simulate(repeat);
    assertThat(again.exit()).isEqualTo(Rollcall.VIOLATION);
    assertThat(again.out()).contains("VIOLATED ");
    assertThat(simulate("--schedule " + saved).exit()).as("with the guard").isEqualTo(Rollcall.VERIFIED);
  }

  @Test
  void a_violated_rule_is_shown_in_full_and_a_missed_deadline_beside_it_with_only_its_command() {
    GuaranteeScenario scenario = GuaranteeScenario.named("no_split_brain").get(0);
    ScenarioFailure late = new ScenarioFailure(Duration.ZERO, Optional.empty(), "Late", "", "");
    ScenarioFailure wrong = new ScenarioFailure(Duration.ZERO, Optional.of(Guarantee.EPOCHS_RISE), "Wrong", "", "");

    List<String> texts = SimulateCommand.describe(List.of(new Outcome(scenario, 1, 1, Optional.of(late), List.of()),
        new Outcome(scenario, 2, 1, Optional.of(wrong), List.of("an event"))), " --without X");

    assertThat(texts).hasSize(2).endsWith("Late in the scenario no_split_brain, seed 1.\n"
        + "Repeat with: scripts/rollcall simulate --scenario no_split_brain --seed 1 --without X");
    assertThat(texts.get(0)).startsWith("Wrong").contains("an event").endsWith("--seed 2 --without X");
  }

  @Test
  @Tag("slow")
  void a_failure_of_a_series_prints_a_command_that_needs_no_saved_file() {
    String options = " --faults FailReads=1,CallApi=0 --nodes 3 --lasts 3m --without SendHeartbeat.alive";
    CommandRun run = simulate("--first-seed 500 --seeds 4" + options);

    String again =
        run.out().lines().filter(line -> line.contains("run the whole schedule with: ")).findFirst().orElseThrow()
            .replaceFirst(".*scripts/rollcall simulate ", "");
    assertThat(again).matches("--seed 50[0-3]" + options);
    assertThat(simulate(again).exit()).isEqualTo(Rollcall.VIOLATION);
  }

  @Test
  @Tag("slow")
  void a_search_of_scenarios_begins_at_the_first_seed_and_runs_each_variant_even_if_the_time_is_up() {
    String options = "simulate --first-seed 7000 --minutes 0.01 --scenario ";

    CommandRun passing =
        CommandRun.of((options + "one_unreadable_kind_of_key_stops_only_the_roles_that_need_it").split(" "));
    CommandRun failing = CommandRun.of((options + "no_split_brain --without ElectPrimary.vacant").split(" "));

    assertThat(runsOf(passing)).isGreaterThanOrEqualTo(52);
    assertThat(failing.out()).containsPattern("Repeat with: .* --seed 7\\d{3} --without");
  }

  private static int runsOf(CommandRun run) {
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(Rollcall.VERIFIED);
    return Integer.parseInt(run.out().strip().replaceFirst(".*: (\\d+) runs", "$1"));
  }

  @Test
  void a_first_seed_is_refused_for_a_single_run() {
    CommandRun run = simulate("--first-seed 5 --seed 5");
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(run.err()).contains("--first-seed begins a series of runs");
  }

  @Test
  void a_saved_schedule_produces_the_same_timeline_as_its_original_seed() {
    Path saved = temp.resolve("saved.json");
    CommandRun run = simulate("--seed 1 --lasts 1m --save " + saved);
    assertThat(run.out()).startsWith("Schedule: " + saved).contains("all faults end");
    assertThat(run.out()).endsWith(simulate("--schedule " + saved).out());
    assertThat(simulate("--seeds 1 --save " + saved).err()).contains("give --seed, too");
  }

  @Test
  @Tag("slow")
  void the_rate_of_each_fault_can_be_chosen() {
    assertThat(simulate("--seeds 3 --faults NodeCrash=3,SlowStore=0").out()).contains("NodeCrash")
        .doesNotContain("SlowStore");
    assertThat(simulate("--seeds 3 --faults Campaign=20").out()).contains("Campaign");
    assertThat(simulate("--faults Explosion=1").err())
        .startsWith("error: --faults: no fault is named Explosion; give some of NodeStart, ").contains("ActivateActor");
    assertThat(simulate("--faults NodeCrash=-1").err()).contains("NodeCrash is -1.0; give a number from 0 to 1000");
  }

  @Test
  void a_schedule_that_violates_the_assumptions_of_the_protocol_prints_a_warning() throws IOException {
    Path file = Files.writeString(temp.resolve("drift.json"), """
        {"seed":1,"nodes":3,"votes":1,"probes":true,"lasts":"PT1M","entries":[
        {"at":"PT10S","action":"DriftClock","nodes":["n1"],"drift":0.5}]}
        """);
    assertThat(simulate("--schedule " + file).out()).startsWith("This schedule breaks an assumption of the protocol");
  }

  @Test
  void the_journal_of_a_run_can_be_written_to_a_file() throws IOException {
    Path journal = temp.resolve("journal.jsonl");
    CommandRun run = simulate("--seed 1 --lasts 1m --journal " + journal);
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(Files.readAllLines(journal)).first().asString().contains("\"action\":\"NodeJoin\"");
  }

  @Test
  @Tag("slow")
  void a_time_limited_search_reports_the_number_of_visited_states() {
    CommandRun run = simulate("--minutes 0.05 --lasts 1m");
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(run.out()).containsPattern("[\\d,]+ abstract states visited");
  }

  @Test
  void an_invalid_schedule_is_rejected_with_a_one_line_error() throws IOException {
    Path file = Files.writeString(temp.resolve("bad.json"), "{\"nodes\":3}");
    CommandRun run = simulate("--schedule " + file);
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(run.err()).isEqualTo("error: " + file + ": entries is missing; give a list" + System.lineSeparator());
    assertThat(simulate("--schedule " + temp.resolve("none.json")).err()).startsWith("error: no such file: ");
  }
}
