package dev.rollcall.comparison.result;

import java.util.List;
import java.util.Optional;

/**
 * A summary of durations in milliseconds. Percentiles use the nearest rank, so each is a measured value.
 */
public record Statistics(int count, double min, double median, double p95, double max) {
  /** Returns the summary, or nothing if there are no values. */
  public static Optional<Statistics> of(List<Double> values) {
    if (values.isEmpty()) {
      return Optional.empty();
    }
    List<Double> sorted = values.stream().sorted().toList();
    return Optional.of(new Statistics(sorted.size(), sorted.get(0), percentile(sorted, 50), percentile(sorted, 95),
        percentile(sorted, 100)));
  }

  private static double percentile(List<Double> sorted, int percent) {
    return sorted.get((sorted.size() * percent + 99) / 100 - 1);
  }
}
