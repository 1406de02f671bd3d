package dev.rollcall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Settings that cannot work are refused, with their name, their value and the bound that they break. */
class MemberSettingsTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings DEFAULTS = MemberSettings.of(CONFIG);

  @Test
  void a_duration_that_is_not_positive_is_refused_by_name() {
    for (Duration bad : List.of(Duration.ZERO, Duration.ofSeconds(-1))) {
      refused(() -> DEFAULTS.withHeartbeatInterval(bad), "heartbeatInterval is " + bad + ", but must be positive");
      refused(() -> DEFAULTS.withPollInterval(bad), "pollInterval is " + bad + ", but must be positive");
      refused(() -> DEFAULTS.withRefreshInterval(bad), "refreshInterval is " + bad + ", but must be positive");
      refused(() -> DEFAULTS.withDrainTimeout(bad), "drainTimeout is " + bad + ", but must be positive");
      refused(() -> DEFAULTS.withForgetAfter(bad), "forgetAfter is " + bad + ", but must be positive");
    }
    refused(() -> DEFAULTS.withForgetAfter(null), "forgetAfter is null, but must be positive");
  }

  @Test
  void an_interval_that_nanoseconds_cannot_count_is_refused_by_name() {
    Duration endless = Duration.ofSeconds(Long.MAX_VALUE);
    refused(() -> DEFAULTS.withHeartbeatInterval(endless), "heartbeatInterval is " + endless + ", but must be at most");
    refused(() -> DEFAULTS.withPollInterval(endless), "pollInterval is " + endless + ", but must be at most");
  }

  @Test
  void what_is_only_waited_for_may_be_endless() {
    Duration endless = Duration.ofSeconds(Long.MAX_VALUE);
    UnaryOperator<MemberSettings> all =
        s -> s.withDrainTimeout(endless).withForgetAfter(endless).withRefreshInterval(endless);
    assertThat(all.apply(DEFAULTS).checkedAgainst(CONFIG).forgetAfter()).isEqualTo(endless);
  }

  @Test
  void intervals_that_lose_the_lease_or_the_watch_are_refused_with_the_arithmetic() {
    refused(() -> DEFAULTS.withHeartbeatInterval(Duration.ofSeconds(6)).checkedAgainst(CONFIG),
        "heartbeatInterval is PT6S, but must be at most leaseDuration / 2 = PT10S / 2 = PT5S");
    refused(() -> DEFAULTS.withPollInterval(Duration.ofSeconds(6)).checkedAgainst(CONFIG),
        "pollInterval is PT6S, but must be at most pollGap / 2 = PT10S / 2 = PT5S");
  }

  @Test
  void when_a_primary_is_killed_then_the_bound_follows_from_its_lease_and_not_from_the_failure_timeout() {
    Duration bound =
        Duration.ofMillis(10_103).plus(DEFAULTS.pollInterval()).plus(DEFAULTS.electionSlot().multipliedBy(4));
    assertThat(DEFAULTS.failoverBound(CONFIG)).isEqualTo(bound);
    assertThat(DEFAULTS.failoverBound(CONFIG.withFailureTimeout(Duration.ofMinutes(1)))).isEqualTo(bound);
  }

  private static void refused(Runnable settings, String message) {
    assertThatIllegalArgumentException().isThrownBy(settings::run).withMessageStartingWith(message);
  }

  @Test
  void round_trips_lengthen_the_bounds_once_they_exceed_the_slots() {
    Duration second = Duration.ofSeconds(1);
    Duration slots = DEFAULTS.electionSlot().multipliedBy(4);
    assertThat(DEFAULTS.failoverBound(CONFIG, Duration.ofMillis(2))).isEqualTo(DEFAULTS.failoverBound(CONFIG));
    assertThat(DEFAULTS.recoveryBound(CONFIG, 1, Duration.ofMillis(2))).isEqualTo(DEFAULTS.recoveryBound(CONFIG, 1));
    assertThat(DEFAULTS.failoverBound(CONFIG, second))
        .isEqualTo(DEFAULTS.failoverBound(CONFIG).minus(slots).plusSeconds(24));
    assertThat(DEFAULTS.recoveryBound(CONFIG, 1, second))
        .isEqualTo(DEFAULTS.recoveryBound(CONFIG, 1).minus(slots).plusSeconds(160 + 16));
  }
}
