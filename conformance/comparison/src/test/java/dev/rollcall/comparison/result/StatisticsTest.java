package dev.rollcall.comparison.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatisticsTest {
  @Test
  void when_there_are_no_values_then_there_is_no_summary() {
    assertThat(Statistics.of(List.of())).isEmpty();
  }

  @Test
  void when_values_are_unsorted_then_percentiles_are_those_of_the_sorted_values() {
    assertThat(Statistics.of(List.of(30.0, 10.0, 20.0))).contains(new Statistics(3, 10, 20, 30, 30));
    assertThat(Statistics.of(List.of(7.0))).contains(new Statistics(1, 7, 7, 7, 7));
  }

  @Test
  void when_a_rank_is_exact_then_it_is_not_rounded_up() {
    assertThat(Statistics.of(IntStream.rangeClosed(1, 20).asDoubleStream().boxed().toList()))
        .contains(new Statistics(20, 1, 10, 19, 20));
  }
}
