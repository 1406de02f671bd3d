package dev.rollcall.comparison.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatisticsTest {
  @Test
  void an_empty_sample_has_no_statistics() {
    assertThat(Statistics.of(List.of())).isEmpty();
  }

  @Test
  void percentiles_are_correct_for_unsorted_input() {
    assertThat(Statistics.of(List.of(30.0, 10.0, 20.0))).contains(new Statistics(3, 10, 20, 30, 30));
    assertThat(Statistics.of(List.of(7.0))).contains(new Statistics(1, 7, 7, 7, 7));
  }

  @Test
  void a_percentile_rank_that_is_already_an_integer_is_not_rounded_up() {
    assertThat(Statistics.of(IntStream.rangeClosed(1, 20).asDoubleStream().boxed().toList()))
        .contains(new Statistics(20, 1, 10, 19, 20));
  }
}
