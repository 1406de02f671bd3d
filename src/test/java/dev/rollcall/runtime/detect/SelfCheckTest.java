package dev.rollcall.runtime.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberSettings;
import dev.rollcall.runtime.ManualMember;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests when a member considers itself healthy enough to mark other nodes as failed. */
class SelfCheckTest {
  private static final MemberSettings SETTINGS = ManualMember.SETTINGS;
  private static final Duration INTERVAL = SETTINGS.heartbeatInterval();
  private static final Duration LITTLE = Duration.ofMillis(1);

  private final SelfCheck check = new SelfCheck(SETTINGS);

  private void beatsInTime(int count) {
    for (int i = 0; i < count; i++) {
      check.beat(INTERVAL.multipliedBy(2), INTERVAL);
    }
  }

  @Test
  void a_member_considers_itself_healthy_while_its_thread_wakes_on_time_and_its_heartbeats_are_on_time() {
    assertThat(check.woke(SETTINGS.pollInterval())).isFalse();
    beatsInTime(10);
    assertThat(check.isHealthy()).isTrue();
  }

  @Test
  void a_member_needs_several_timely_heartbeats_to_become_healthy_after_a_pause_or_a_slow_heartbeat() {
    assertThat(check.woke(SETTINGS.pollInterval().plus(LITTLE))).isTrue();
    check.beat(INTERVAL.multipliedBy(2).plus(LITTLE), Duration.ZERO);
    check.beat(INTERVAL, INTERVAL.plus(LITTLE));
    assertThat(check.complaints()).containsExactly(new Complaint(Code.PAUSED, "paused for 2501 ms"),
        new Complaint(Code.HEARTBEAT_LATE, "a heartbeat was sent 5001 ms after the previous one"),
        new Complaint(Code.STORE_SLOW, "the store took 2501 ms for a heartbeat"));
    beatsInTime(SelfCheck.ON_TIME - 1);
    assertThat(check.isHealthy()).isFalse();
    beatsInTime(1);
    assertThat(check.isHealthy()).isTrue();
  }

  @Test
  void repeated_pauses_of_equal_length_raise_one_health_issue_but_each_restarts_the_recovery_period() {
    for (int i = 0; i < 2; i++) {
      check.woke(Duration.ofSeconds(5));
      check.woke(Duration.ofSeconds(5));
      beatsInTime(SelfCheck.ON_TIME - 1);
    }
    assertThat(check.complaints()).containsExactly(new Complaint(Code.PAUSED, "paused for 5000 ms"));
    for (int i = 0; i < 10; i++) {
      check.woke(Duration.ofSeconds(6 + i));
    }
    assertThat(check.complaints()).hasSizeLessThanOrEqualTo(SelfCheck.ON_TIME);
  }

  @Test
  void a_member_that_was_paused_considers_itself_healthy_again_after_its_self_check_is_reset() {
    check.woke(Duration.ofSeconds(5));
    check.reset();
    assertThat(check.isHealthy()).isTrue();
    check.woke(Duration.ofSeconds(5));
    beatsInTime(SelfCheck.ON_TIME);
    assertThat(check.isHealthy()).isTrue();
  }
}
