package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LatestVersionTest {
  private final long before = System.nanoTime();
  private final LatestVersion latest = new LatestVersion();

  @Test
  void a_late_reply_never_brings_back_a_version_from_before_a_commit() {
    latest.committed(20);
    latest.forget();
    latest.read(10, before);
    latest.committed(15);
    assertThat(latest.get()).isEmpty();
  }

  @Test
  void a_smaller_version_that_was_requested_later_is_of_a_new_cluster() {
    latest.committed(20);
    latest.read(10, System.nanoTime() + 1);
    assertThat(latest.get()).hasValue(10);
  }
}
