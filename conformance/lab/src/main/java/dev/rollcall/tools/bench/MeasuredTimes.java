package dev.rollcall.tools.bench;

import java.time.Duration;
import java.util.List;

/**
 * How long each of several runs took.
 *
 * @param sorted the times, the shortest first; given in any order
 */
public record MeasuredTimes(List<Duration> sorted) {

  /** @throws IllegalArgumentException if there is none */
  public MeasuredTimes {
    if (sorted.isEmpty()) {
      throw new IllegalArgumentException("no time was measured");
    }
    sorted = sorted.stream().sorted().toList();
  }

  /**
   * Returns what this part of all took no longer than.
   *
   * @param part above 0 and at most 1
   */
  public Duration percentile(double part) {
    return sorted.get((int) Math.ceil(part * sorted.size()) - 1);
  }

  /** Returns the same in milliseconds. */
  public double millis(double part) {
    return millis(percentile(part));
  }

  public static double millis(Duration time) {
    return time.toNanos() / 1e6;
  }

  public Duration max() {
    return percentile(1);
  }

  /** Returns how many took longer. */
  public long beyond(Duration limit) {
    return sorted.stream().filter(took -> took.compareTo(limit) > 0).count();
  }
}
