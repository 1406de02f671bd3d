package dev.rollcall.tools.interleave;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import org.junit.jupiter.api.Test;

class InterleaveCommandTest {
  @Test
  void when_bounds_are_given_then_the_runs_are_counted() {
    CommandRun run = CommandRun.of("interleave", "--calls", "0", "--deviations", "0", "--seeds", "3");

    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(run.out()).contains("ok   0 of 12 runs failed; 9 are all with --calls 0 --deviations 0");
  }

  @Test
  void when_choices_are_replayed_then_their_timeline_is_shown() {
    CommandRun run = CommandRun.of("interleave", "--replay", "0:1,1:2");

    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(run.out()).contains("* n1 calls deactivate", "n1 stopped actor in epoch 1", "ok   0:1,1:2");
  }

  @Test
  void when_choices_cannot_be_read_then_that_is_bad_input() {
    CommandRun run = CommandRun.of("interleave", "--replay", "first");

    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(run.err()).startsWith("error: --replay: first is no list of choices");
  }
}
