package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ElectionCostTest {
  @Test
  void idle_traffic_and_failover_time_stay_within_limits_with_ten_thousand_elections() {
    ElectionCost.Result result = new ElectionCost(10, 10_000, Duration.ofMinutes(1), 1, what -> {}).run(3);
    assertThat(result.transactions()).isPositive()
        .isLessThanOrEqualTo(ElectionCost.LIMIT * result.transactionsWithout());
    assertThat(result.keysRead()).isLessThanOrEqualTo(ElectionCost.LIMIT * result.keysReadWithout());
    assertThat(result.longestSeconds()).isPositive().isLessThanOrEqualTo(result.boundSeconds());
    assertThat(result.isFine()).isTrue();
  }
}
