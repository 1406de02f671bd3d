package dev.rollcall.tools.workspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.tlc.ProgressListener;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleProgressTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  private Duration now = Duration.ZERO;

  private Progress progress(int columns, int jobs) {
    return progress(columns, jobs, ConsoleProgress.Verbosity.FULL);
  }

  private Progress progress(int columns, int jobs, ConsoleProgress.Verbosity verbosity) {
    return new ConsoleProgress(new PrintStream(printed, true, StandardCharsets.UTF_8), columns, "stage", jobs,
        verbosity, () -> now.toNanos());
  }

  @ParameterizedTest
  @CsvSource({"FULL, 31", "BRIEF, 2"})
  void verbosity_sets_how_often_progress_is_printed_if_the_output_is_not_a_terminal(
      ConsoleProgress.Verbosity verbosity, int lines) {
    try (Progress progress = progress(0, 1, verbosity)) {
      for (int second = 1; second <= 300; second++) {
        now = Duration.ofSeconds(second);
        progress.at("one", "runs");
      }
    }
    assertThat(printed.toString(StandardCharsets.UTF_8)).startsWith("  stage 0/1: one runs").hasLineCount(lines);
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
