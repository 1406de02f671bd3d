package dev.rollcall.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ReplaySummaryTest {
  private static final String LINE = "Tiny conforms: 1,200 states and 3,400 transitions, replayed in 56 traces";

  private final ReplaySummary summary = new ReplaySummary();

  @Test
  void there_is_a_summary_only_if_tests_ran_and_all_passed() throws Throwable {
    assertThat(summary.line()).isEmpty();
    run(() -> System.out.println(LINE));
    assertThat(summary.line()).hasValue(LINE);
    assertThatThrownBy(() -> run(() -> Assertions.fail("diverged"))).hasMessage("diverged");
    assertThat(summary.line()).isEmpty();
  }

  @Test
  void a_pass_without_counts_is_an_error() throws Throwable {
    run(() -> {});
    assertThatThrownBy(summary::line).hasMessageContaining("no summary");
  }

  private void run(Executable test) throws Throwable {
    summary.observe(DynamicTest.dynamicTest("test", test)).getExecutable().execute();
  }
}
