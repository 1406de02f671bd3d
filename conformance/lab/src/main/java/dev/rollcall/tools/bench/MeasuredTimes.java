package dev.rollcall.tools.bench;

import java.time.Duration;
import java.util.List;

/** A non-empty sample of durations, which the constructor sorts in ascending order. */
public record MeasuredTimes(List<Duration> sorted) {

  public MeasuredTimes {
    if (sorted.isEmpty()) {
      throw new IllegalArgumentException("no time was measured");
    }
    sorted = sorted.stream().sorted().toList();
  }

  /** Returns the nearest-rank percentile for a fraction above 0 and at most 1. */
  public Duration percentile(double fraction) {
    return sorted.get((int) Math.ceil(fraction * sorted.size()) - 1);
  }

  /** Returns the percentile in milliseconds. */
  public double millis(double fraction) {
    return millis(percentile(fraction));
  }

  public static double millis(Duration time) {
    return time.toNanos() / 1e6;
  }

  public Duration max() {
    return percentile(1);
  }

  /** Returns the number of durations that exceed the limit. */
  public long countAbove(Duration limit) {
    return sorted.stream().filter(took -> took.compareTo(limit) > 0).count();
  }
}
