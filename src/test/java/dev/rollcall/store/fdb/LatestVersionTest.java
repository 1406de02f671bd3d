package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LatestVersionTest {
  private final long before = System.nanoTime();
  private final LatestVersion latest = new LatestVersion();

  @Test
  void a_late_reply_does_not_lower_the_latest_version() {
    latest.saw(20, before);
    latest.saw(10, before);
    assertThat(latest.get()).hasValue(20);
  }

  @Test
  void a_lower_version_from_a_later_request_is_accepted_as_a_replaced_cluster() {
    latest.saw(20, before);
    latest.saw(10, System.nanoTime() + 1);
    assertThat(latest.get()).hasValue(10);
  }
}
