package dev.rollcall.tools.workspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.tlc.ProgressListener;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleProgressTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  private Duration now = Duration.ZERO;
  private final VirtualTimer timer = new VirtualTimer();

  /** Keeps firing after it is cancelled, as a real timer does if its task has just begun. */
  private final class VirtualTimer extends Timer {
    private TimerTask task;
    private long period;

    VirtualTimer() {
      super(true);
    }

    @Override
    public void schedule(TimerTask task, long delay, long period) {
      this.task = task;
      this.period = period;
    }

    void advance(int seconds) {
      for (int i = 0; i < seconds; i++) {
        now = now.plusSeconds(1);
        if (now.toMillis() % period == 0) {
          task.run();
        }
      }
    }
  }

  private Progress progress(int columns, int jobs) {
    return progress(columns, jobs, ConsoleProgress.Verbosity.FULL);
  }

  private Progress progress(int columns, int jobs, ConsoleProgress.Verbosity verbosity) {
    return new ConsoleProgress(new PrintStream(printed, true, StandardCharsets.UTF_8), columns, "stage", jobs,
        verbosity, () -> now.toNanos(), timer);
  }

  @ParameterizedTest
  @CsvSource({"FULL, 31", "BRIEF, 2"})
  void verbosity_sets_how_often_progress_is_printed_if_the_output_is_not_a_terminal(
      ConsoleProgress.Verbosity verbosity, int lines) {
    try (Progress progress = progress(0, 1, verbosity)) {
      progress.at("one", "runs");
      timer.advance(300);
    }
    assertThat(printed.toString(StandardCharsets.UTF_8)).startsWith("  stage 0/1: one runs").hasLineCount(lines);
  }

  @Test
  void a_stage_whose_jobs_report_nothing_prints_lines_until_it_ends() {
    try (Progress progress = progress(0, 2, ConsoleProgress.Verbosity.BRIEF)) {
      timer.advance(120);
      progress.done("one");
      timer.advance(120);
    }
    timer.advance(120);

    assertThat(printed.toString(StandardCharsets.UTF_8).lines())
        .containsExactly("  stage 0/2: running (120 s)", "  stage 1/2: running (240 s)");
  }

  @Test
  void a_phase_replaces_the_counters_until_they_move_again() {
    try (Progress progress = progress(0, 1, ConsoleProgress.Verbosity.BRIEF)) {
      ProgressListener search = progress.tlc("one");
      search.onProgress(new ProgressListener.Progress(10, 5, 1, 2, 1));
      search.onPhase("pauses");
      search.onProgress(new ProgressListener.Progress(10, 5, 1, 2, 2));
      timer.advance(120);
      search.onProgress(new ProgressListener.Progress(400, 9, 1, 3, 200));
      timer.advance(120);
    }

    assertThat(printed.toString(StandardCharsets.UTF_8).lines()).containsExactly(
        "  stage 0/1: one pauses (120 s)", "  stage 0/1: one 9 states, 2 steps/s, queue 1, depth 3 (240 s)");
  }

  @Test
  void at_low_verbosity_the_progress_bar_is_erased_when_its_stage_ends() {
    try (Progress progress = progress(80, 1, ConsoleProgress.Verbosity.BRIEF)) {
      progress.done("one");
    }
    assertThat(printed.toString(StandardCharsets.UTF_8)).contains("stage").doesNotContain("\n")
        .endsWith(" ".repeat(79) + "\r");
  }

  @Test
  void at_full_verbosity_the_bar_is_drawn_on_the_given_stream() {
    try (Progress progress = progress(80, 1)) {
      progress.done("one");
    }
    assertThat(printed.toString(StandardCharsets.UTF_8)).contains("stage");
  }

  @Test
  void short_jobs_print_no_progress_without_a_terminal() {
    try (Progress progress = progress(0, 2)) {
      progress.at("one", "begins");
      progress.at("two", "");
      progress.tlc("one").onProgress(new ProgressListener.Progress(10, 5, 1, 2, 0.5));
      progress.done("one");
      progress.done("two");
    }
    assertThat(printed.toString(StandardCharsets.UTF_8)).isEmpty();
  }

  @Test
  void progress_text_is_truncated_at_a_separator_on_a_narrow_terminal() {
    String text = "Quick 3,872 states, 1,505/s, queue 636 | Crashes 12 states";
    assertThat(ConsoleProgress.shortened(text, 80)).isEqualTo(text);
    assertThat(ConsoleProgress.shortened(text, 50)).isEqualTo("Quick 3,872 states, 1,505/s, queue 636");
    assertThat(ConsoleProgress.shortened(text, 20)).isEqualTo("Quick 3,872 states");
    assertThat(ConsoleProgress.shortened(text, 10)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void the_progress_display_never_throws_on_unexpected_calls(int jobs) {
    for (int columns : new int[] {0, 20, 80}) {
      assertThatCode(() -> {
        try (Progress progress = progress(columns, jobs)) {
          progress.done("never begun");
          progress.at("100% {} %s %d", "%n");
          progress.tlc("").onProgress(new ProgressListener.Progress(0, 0, 0, 0, 0));
          progress.done("100% {} %s %d");
          progress.done("one too many");
        }
      }).doesNotThrowAnyException();
    }
  }
}
