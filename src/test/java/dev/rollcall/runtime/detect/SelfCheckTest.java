package dev.rollcall.runtime.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.MemberSettings;
import dev.rollcall.runtime.ManualMember;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When a member may judge others. */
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
  void when_all_is_in_time_then_it_may() {
    assertThat(check.woke(SETTINGS.pollInterval())).isFalse();
    beatsInTime(10);
    assertThat(check.isFit()).isTrue();
  }

  @Test
  void when_something_was_late_then_it_may_not_until_several_heartbeats_were_in_time() {
    assertThat(check.woke(SETTINGS.pollInterval().plus(LITTLE))).isTrue();
    check.beat(INTERVAL.multipliedBy(2).plus(LITTLE), Duration.ZERO);
    check.beat(INTERVAL, INTERVAL.plus(LITTLE));
    assertThat(check.complaints()).containsExactly(new Complaint(Code.PAUSED, "paused for 2501 ms"),
        new Complaint(Code.HEARTBEAT_LATE, "a heartbeat was sent 5001 ms after the previous one"),
        new Complaint(Code.STORE_SLOW, "the store took 2501 ms for a heartbeat"));
    beatsInTime(SelfCheck.ON_TIME - 1);
    assertThat(check.isFit()).isFalse();
    beatsInTime(1);
    assertThat(check.isFit()).isTrue();
  }

  @Test
  void when_the_same_goes_wrong_again_then_it_says_so_once_and_the_count_starts_again() {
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
  void when_the_process_joins_again_then_it_may() {
    check.woke(Duration.ofSeconds(5));
    check.reset();
    assertThat(check.isFit()).isTrue();
    check.woke(Duration.ofSeconds(5));
    beatsInTime(SelfCheck.ON_TIME);
    assertThat(check.isFit()).isTrue();
  }
}
