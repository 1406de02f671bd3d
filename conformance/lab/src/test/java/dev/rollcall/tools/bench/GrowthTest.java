package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrowthTest {
  private static Growth.Result result(int actors, double seconds, long transactions, long read, long written) {
    StoreTraffic.Counts counts = new StoreTraffic.Counts(transactions, 0, 0, 0, read, 0, written, 0);
    return new Growth.Result(actors, List.of(new Growth.Row("scenario", seconds, counts, 0, 0, 0)));
  }

  @ParameterizedTest
  @CsvSource({"15, 30, 45, 60, true", "16, 30, 45, 60, false", "15, 31, 45, 60, false", "15, 30, 46, 60, false",
      "15, 30, 45, 61, false"})
  void a_scenario_fails_if_any_cost_grows_superlinearly_with_the_actor_count_beyond_the_tolerance(
      double seconds, long transactions, long read, long written, boolean isFine) {
    List<Growth.Ratio> ratios = result(100, seconds, transactions, read, written).over(result(10, 1, 2, 3, 4));

    assertThat(ratios).singleElement().matches(ratio -> ratio.isFine() == isFine);
  }
}
