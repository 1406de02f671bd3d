package dev.rollcall.comparison.result;

import java.util.Collections;
import java.util.List;

/**
 * The results of the three lock workloads, each of which runs for one window.
 *
 * @param freeMillis the time of each acquisition of a free lock
 * @param turns how often each client acquired and released the shared lock
 * @param cycles how often each thread acquired and released its own lock
 * @param overlaps how often a client acquired the shared lock while another held it
 */
public record LockOutcome(double windowSeconds, List<Double> freeMillis, List<Long> turns, List<Long> cycles,
    long overlaps) {
  public LockOutcome {
    freeMillis = List.copyOf(freeMillis);
    turns = List.copyOf(turns);
    cycles = List.copyOf(cycles);
  }

  double turnsPerSecond() {
    return sum(turns) / windowSeconds;
  }

  double cyclesPerSecond() {
    return sum(cycles) / windowSeconds;
  }

  double leastSharePercent() {
    return 100.0 * Collections.min(turns) / Math.max(1, sum(turns));
  }

  private static long sum(List<Long> counts) {
    return counts.stream().mapToLong(Long::longValue).sum();
  }
}
