package dev.rollcall.tools.bench;

import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.SimulationResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Recovery times of the simulated runs with one cluster configuration and range of sizes. The times are null if no
 * cluster recovered.
 *
 * @param limitMillis the largest recovery time limit among the runs
 * @param above number of runs that exceeded their limit, including those that never recovered
 * @param never number of runs that had not recovered when the simulation ended
 * @param unsafe number of runs that violated a safety property
 */
public record RecoveryRow(
    int leastNodes, int mostNodes, boolean probing, int votes, int histories, Double p50Millis, Double p99Millis,
    Double maxMillis, double limitMillis, long above, long never, long unsafe) {
  private static final int MAX_SIZE_GROUPS = 6;

  /**
   * The outcome of one fault history.
   *
   * @param nodes the initial cluster size
   * @param took time from the end of all faults until lasting recovery; empty if the cluster did not recover
   * @param safe whether all properties other than timely recovery held throughout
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

  /**
   * Groups results into table rows by cluster size, probing setting and required failure votes. If there are many
   * cluster sizes, adjacent sizes share a row.
   */
  public static List<RecoveryRow> of(List<Result> results) {
    List<Integer> sizes = results.stream().map(Result::nodes).distinct().sorted().toList();
    List<Integer> allVotes = results.stream().map(Result::votes).distinct().sorted().toList();
    List<RecoveryRow> rows = new ArrayList<>();
    int groupSize = (sizes.size() + MAX_SIZE_GROUPS - 1) / MAX_SIZE_GROUPS;
    for (int from = 0; from < sizes.size(); from += groupSize) {
      int min = sizes.get(from);
      int max = sizes.get(Math.min(from + groupSize, sizes.size()) - 1);
      for (boolean probing : List.of(true, false)) {
        for (int votes : allVotes) {
          List<Result> kind = results.stream().filter(result -> result.nodes >= min && result.nodes <= max
              && result.probing == probing && result.votes == votes).toList();
          if (!kind.isEmpty()) {
            rows.add(of(min, max, kind));
          }
        }
      }
    }
    return rows;
  }

  private static RecoveryRow of(int min, int max, List<Result> results) {
    List<Duration> recovered = results.stream().map(Result::took).flatMap(Optional::stream).toList();
    Optional<MeasuredTimes> times = recovered.isEmpty() ? Optional.empty() : Optional.of(new MeasuredTimes(recovered));
    return new RecoveryRow(min, max, results.get(0).probing, results.get(0).votes, results.size(),
        times.map(took -> took.millis(0.5)).orElse(null), times.map(took -> took.millis(0.99)).orElse(null),
        times.map(took -> took.millis(1)).orElse(null),
        MeasuredTimes.millis(results.stream().map(Result::limit).max(Comparator.naturalOrder()).orElseThrow()),
        results.stream().filter(result -> !result.inTime).count(), results.size() - recovered.size(),
        results.stream().filter(result -> !result.safe).count());
  }
}
