package dev.rollcall.conformance.verify.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.verify.jobs.SuiteReplayer.Suite;
import org.junit.jupiter.api.Test;

class SuiteReplayerTest {
  @Test
  void a_covering_suite_is_sampled_if_it_lacks_any_trace() {
    assertThat(Suite.covering("covering", 50, 51).sampled()).isTrue();
    assertThat(Suite.covering("covering", 51, 51).sampled()).isFalse();
  }
}
