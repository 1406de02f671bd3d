package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ComparisonTest {
  private final List<String> order = new ArrayList<>();

  private Comparison.Contender contender(String name, long transitions) {
    return new Comparison.Contender(name, () -> {
      order.add(name);
      return transitions;
    });
  }

  @Test
  @Tag("slow")
  void the_compared_workloads_run_in_alternation_and_the_warm_up_round_is_not_measured() {
    List<String> progress = new ArrayList<>();
    List<Comparison.Row> rows =
        new Comparison(List.of(contender("a", 10), contender("b", 20)), progress::add).run(3);
    assertThat(order).containsExactly("a", "b", "a", "b", "a", "b", "a", "b");
    assertThat(progress).startsWith("a, warming up", "b, warming up", "a, round 1").hasSize(8);
    assertThat(rows).extracting(Comparison.Row::name).containsExactly("a", "b");
    assertThat(rows).extracting(Comparison.Row::transitions).containsExactly(10L, 20L);
    assertThat(rows).allSatisfy(row -> assertThat(row.seconds()).hasSize(3));
    assertThat(rows.get(0).ratios()).containsExactly(1.0, 1.0, 1.0);
    assertThat(rows.get(0).medianRatio()).isEqualTo(1.0);
    assertThat(rows).allSatisfy(row -> assertThat(row.cpuSeconds()).hasSize(3).allSatisfy(
        seconds -> assertThat(seconds).isNotNegative()));
  }

  @Test
  void the_median_of_an_even_number_of_values_is_the_mean_of_the_two_middle_values() {
    Comparison.Row row =
        new Comparison.Row("x", 1, List.of(9.0, 1.0, 2.0, 4.0), List.of(1.0), List.of(5.0), List.of(6.0), 0);
    assertThat(row.medianSeconds()).isEqualTo(3.0);
    assertThat(row.medianRatio()).isEqualTo(5.0);
    assertThat(row.medianCpuRatio()).isEqualTo(6.0);
  }
}
