package dev.rollcall.tools.interleave;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import org.junit.jupiter.api.Test;

class InterleaveCommandTest {
  @Test
  void the_interleave_command_reports_how_many_of_its_runs_came_from_the_exhaustive_search() {
    CommandRun run = CommandRun.of("interleave", "--calls", "0", "--deviations", "0", "--seeds", "3");

    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(run.out()).contains("ok   0 of 12 runs failed; 9 are all with --calls 0 --deviations 0");
  }

  @Test
  void replaying_a_run_prints_its_timeline() {
    CommandRun run = CommandRun.of("interleave", "--replay", "0:1,1:2");

    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(run.out()).contains("* n1 calls deactivate", "n1 stopped actor in epoch 1", "ok   0:1,1:2");
  }

  @Test
  void the_interleave_command_rejects_a_malformed_replay_argument() {
    CommandRun run = CommandRun.of("interleave", "--replay", "first");

    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(run.err()).startsWith("error: --replay: first is not a list of choices");
  }
}
