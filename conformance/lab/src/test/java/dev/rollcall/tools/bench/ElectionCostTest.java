package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ElectionCostTest {
  @Test
  @Tag("slow")
  void idle_traffic_and_failover_time_stay_within_limits_with_two_thousand_elections() {
    assertWithinLimits(2_000);
  }

  @Test
  @Tag("nightly")
  void idle_traffic_and_failover_time_stay_within_limits_with_ten_thousand_elections() {
    assertWithinLimits(10_000);
  }

  private static void assertWithinLimits(int elections) {
    ElectionCost.Result result = new ElectionCost(10, elections, Duration.ofMinutes(1), 1, what -> {}).run(3);
    assertThat(result.transactions()).isPositive()
        .isLessThanOrEqualTo(ElectionCost.LIMIT * result.transactionsWithout());
    assertThat(result.keysRead()).isLessThanOrEqualTo(ElectionCost.LIMIT * result.keysReadWithout());
    assertThat(result.longestSeconds()).isPositive().isLessThanOrEqualTo(result.boundSeconds());
    assertThat(result.isFine()).isTrue();
  }
}
