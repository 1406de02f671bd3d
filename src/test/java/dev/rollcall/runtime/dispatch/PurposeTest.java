package dev.rollcall.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PurposeTest {
  @Test
  void each_pool_has_its_own_label_which_names_the_suffix_of_its_threads() {
    assertThat(Purpose.values()).extracting(Purpose::label).doesNotHaveDuplicates()
        .contains("executor for requests (-actors)", "executor for starting awaited actors (-open-extra)");
  }
}
