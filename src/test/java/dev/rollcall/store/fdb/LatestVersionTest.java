package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LatestVersionTest {
  private final long before = System.nanoTime();
  private final LatestVersion latest = new LatestVersion();

  @Test
  void a_late_reply_never_brings_back_a_version_from_before_a_commit() {
    latest.saw(20, before);
    latest.saw(10, before);
    assertThat(latest.get()).hasValue(20);
  }

  @Test
  void a_smaller_version_that_was_requested_later_is_of_a_new_cluster() {
    latest.saw(20, before);
    latest.saw(10, System.nanoTime() + 1);
    assertThat(latest.get()).hasValue(10);
  }
}
