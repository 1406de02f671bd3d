package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LatestVersionTest {
  private final long before = System.nanoTime();
  private final LatestVersion latest = new LatestVersion();

  @Test
  void a_late_reply_with_an_older_database_version_does_not_lower_the_cached_latest_version() {
    latest.saw(20, before);
    latest.saw(10, before);
    assertThat(latest.get()).hasValue(20);
  }

  @Test
  void a_later_request_may_lower_the_cached_version_because_the_database_may_have_been_replaced() {
    latest.saw(20, before);
    latest.saw(10, System.nanoTime() + 1);
    assertThat(latest.get()).hasValue(10);
  }
}
