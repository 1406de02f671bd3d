package dev.rollcall.conformance.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CoveringNoteTest {
  @Test
  void only_a_part_of_a_covering_suite_is_a_sample() {
    assertThat(CoveringNote.isSample(suite(CoveringNote.of(50, 51)))).isTrue();
    assertThat(CoveringNote.isSample(suite(CoveringNote.of(51, 51)))).isFalse();
    assertThat(CoveringNote.isSample(suite(""))).isFalse();
  }

  private static Verdict.SuiteRow suite(String note) {
    return new Verdict.SuiteRow("covering", true, 1, 1, 0, 0, note);
  }
}
