package dev.rollcall.tools.simulate.schedule;

import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.Violation;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The result of one simulation.
 *
 * @param violations the failed checks; empty if the run passed
 * @param recovery how long the survivors took to recover
 * @param happened how often each fault or request occurred
 * @param requests how often each {@code RequestedAction} was performed; see {@link Fleet#countPerformed}
 * @param idle the number of entries that did not apply
 * @param checked the number of states in which the safety properties were checked
 * @param refused the number of writes rejected because of a stale fence
 * @param simulated the elapsed virtual time
 * @param timeline the faults and the members' events; empty unless requested
 * @param states hashes of the visited {@link AbstractStates}; empty unless requested
 */
public record SimulationResult(
    Schedule schedule, List<Violation> violations, Recovery recovery,
    Map<ScheduledAction, Long> happened, Map<String, Long> requests, int idle, long checked,
    long refused, Duration simulated, List<String> timeline, Set<Long> states) {

  public SimulationResult {
    violations = List.copyOf(violations);
    timeline = List.copyOf(timeline);
  }

  /** Returns the names of the checks that failed. */
  public Set<String> broken() {
    return violations.stream().map(Violation::promise).collect(Collectors.toCollection(TreeSet::new));
  }

  public boolean passed() {
    return violations.isEmpty();
  }

  /**
   * The time that the cluster took to recover after all faults ended.
   *
   * @param bound the allowed time, given the members' settings and the number of crashed nodes
   * @param took the time until lasting recovery; empty if the cluster did not recover during the run
   * @param lacked the last condition that blocked recovery
   */
  public record Recovery(Duration bound, Optional<Duration> took, String lacked) {

    public boolean isWithin(Duration limit) {
      return took.filter(time -> time.compareTo(limit) <= 0).isPresent();
    }

    @Override
    public String toString() {
      return took.map(time -> "recovered after " + VirtualTime.seconds(time) + " s").orElse("not recovered")
          + ", the bound is " + VirtualTime.seconds(bound) + " s"
          + (lacked.isEmpty() ? "" : "; last blocked by: " + lacked);
    }
  }
}
