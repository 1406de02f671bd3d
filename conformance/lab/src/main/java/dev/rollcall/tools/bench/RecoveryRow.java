package dev.rollcall.tools.bench;

import dev.rollcall.tools.simulate.Schedule;
import dev.rollcall.tools.simulate.SimulationResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How soon clusters of one kind were whole again, in milliseconds. Times are null if none was whole in the time
 * watched.
 *
 * @param leastNodes the smallest cluster
 * @param mostNodes the largest one
 * @param histories how many there were
 * @param limitMillis what none may take longer than: the longest, if it differs
 * @param above how many took longer than that, those that never were whole included
 * @param never how many were not whole in the time watched
 * @param unsafe how many broke a safety property
 */
public record RecoveryRow(
    int leastNodes, int mostNodes, boolean probing, int votes, int histories, Double p50Millis, Double p99Millis,
    Double maxMillis, double limitMillis, long above, long never, long unsafe) {
  private static final int SIZES = 6;

  /**
   * How soon one cluster was whole again.
   *
   * @param nodes processes that ran at first
   * @param limit what it may take
   * @param took from the end of all faults until the cluster was whole for good; empty if it was not in the time watched
   * @param inTime whether that was within the limit
   * @param safe whether nothing else went wrong, at any time
   */
  public record Result(
      int nodes, boolean probing, int votes, Duration limit, Optional<Duration> took, boolean inTime, boolean safe) {
    public static Result of(SimulationResult result, Duration limit) {
      Schedule schedule = result.schedule();
      return new Result(schedule.nodes(), schedule.probes(), schedule.votes(), limit, result.recovery().took(),
          result.recovery().isWithin(limit), Set.of("Recovery").containsAll(result.broken()));
    }

    public boolean isFine() {
      return inTime && safe;
    }
  }

  /** Sums results up by size, probing and votes; neighbouring sizes together where there are many. */
  public static List<RecoveryRow> of(List<Result> results) {
    List<Integer> sizes = results.stream().map(Result::nodes).distinct().sorted().toList();
    List<Integer> allVotes = results.stream().map(Result::votes).distinct().sorted().toList();
    List<RecoveryRow> rows = new ArrayList<>();
    int together = (sizes.size() + SIZES - 1) / SIZES;
    for (int from = 0; from < sizes.size(); from += together) {
      int least = sizes.get(from);
      int most = sizes.get(Math.min(from + together, sizes.size()) - 1);
      for (boolean probing : List.of(true, false)) {
        for (int votes : allVotes) {
          List<Result> kind = results.stream().filter(result -> result.nodes >= least && result.nodes <= most
              && result.probing == probing && result.votes == votes).toList();
          if (!kind.isEmpty()) {
            rows.add(of(least, most, kind));
          }
        }
      }
    }
    return rows;
  }

  private static RecoveryRow of(int least, int most, List<Result> results) {
    List<Duration> whole = results.stream().map(Result::took).flatMap(Optional::stream).toList();
    Optional<MeasuredTimes> times = whole.isEmpty() ? Optional.empty() : Optional.of(new MeasuredTimes(whole));
    return new RecoveryRow(least, most, results.get(0).probing, results.get(0).votes, results.size(),
        times.map(took -> took.millis(0.5)).orElse(null), times.map(took -> took.millis(0.99)).orElse(null),
        times.map(took -> took.millis(1)).orElse(null),
        MeasuredTimes.millis(results.stream().map(Result::limit).max(Comparator.naturalOrder()).orElseThrow()),
        results.stream().filter(result -> !result.inTime).count(), results.size() - whole.size(),
        results.stream().filter(result -> !result.safe).count());
  }
}
