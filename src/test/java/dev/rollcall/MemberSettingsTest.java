package dev.rollcall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests that an invalid setting is rejected with its name, its value and the violated bound. */
class MemberSettingsTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings DEFAULTS = MemberSettings.of(CONFIG);

  @Test
  void a_non_positive_duration_is_rejected_with_the_setting_name() {
    for (Duration bad : List.of(Duration.ZERO, Duration.ofSeconds(-1))) {
      String rest = bad.toSeconds() + " s, but must be positive";
      refused(() -> DEFAULTS.withHeartbeatInterval(bad), "heartbeatInterval is " + rest);
      refused(() -> DEFAULTS.withPollInterval(bad), "pollInterval is " + rest);
      refused(() -> DEFAULTS.withRefreshInterval(bad), "refreshInterval is " + rest);
      refused(() -> DEFAULTS.withDrainTimeout(bad), "drainTimeout is " + rest);
      refused(() -> DEFAULTS.withForgetAfter(bad), "forgetAfter is " + rest);
    }
    refused(() -> DEFAULTS.withForgetAfter(null), "forgetAfter is null, but must be positive");
  }

  @Test
  void an_interval_that_overflows_nanoseconds_is_rejected() {
    Duration endless = Duration.ofSeconds(Long.MAX_VALUE);
    String rest = Long.MAX_VALUE + " s, but must be at most";
    refused(() -> DEFAULTS.withHeartbeatInterval(endless), "heartbeatInterval is " + rest);
    refused(() -> DEFAULTS.withPollInterval(endless), "pollInterval is " + rest);
  }

  @Test
  void the_drain_timeout_and_the_refresh_interval_and_the_delay_before_forgetting_a_node_have_no_maximum() {
    Duration endless = Duration.ofSeconds(Long.MAX_VALUE);
    UnaryOperator<MemberSettings> all =
        s -> s.withDrainTimeout(endless).withForgetAfter(endless).withRefreshInterval(endless);
    assertThat(all.apply(DEFAULTS).forgetAfter()).isEqualTo(endless);
    start(all.apply(DEFAULTS));
  }

  @Test
  void too_long_heartbeat_and_poll_intervals_are_rejected_with_the_computed_limit() {
    refused(() -> start(DEFAULTS.withHeartbeatInterval(Duration.ofSeconds(6))),
        "heartbeatInterval is 6 s, but must be at most leaseDuration / 2 = 10 s / 2 = 5 s");
    refused(() -> start(DEFAULTS.withPollInterval(Duration.ofSeconds(6))),
        "pollInterval is 6 s, but must be at most pollGap / 2 = 10 s / 2 = 5 s");
  }

  @Test
  void the_failover_bound_depends_on_the_lease_and_not_on_the_failure_timeout() {
    Duration bound =
        Duration.ofMillis(10_103).plus(DEFAULTS.pollInterval()).plus(DEFAULTS.electionSlot().multipliedBy(4));
    assertThat(DEFAULTS.failoverBound(CONFIG)).isEqualTo(bound);
    assertThat(DEFAULTS.failoverBound(CONFIG.withFailureTimeout(Duration.ofMinutes(1)))).isEqualTo(bound);
  }

  /** Starts a member with these settings, and closes it. */
  private static void start(MemberSettings settings) {
    ClusterMember.builder("orders", NodeId.of("n1"), new MemoryStore()).settings(settings).warmUp(false).start()
        .close();
  }

  private static void refused(Runnable settings, String message) {
    assertThatIllegalArgumentException().isThrownBy(settings::run).withMessageStartingWith(message);
  }

  @Test
  void slow_round_trips_increase_the_failover_and_recovery_bounds() {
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
