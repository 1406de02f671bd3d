package dev.rollcall.tools.simulate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The result of one run.
 *
 * @param violations what did not hold; empty if all held
 * @param recovery how soon the survivors were a whole cluster again
 * @param happened how often each fault or request happened
 * @param idle entries that found nothing to do
 * @param checked in how many states the safety properties were checked
 * @param refused writes that a stale fence refused
 * @param simulated how much virtual time passed
 * @param timeline what was done, and what members reported; empty unless it was asked for
 * @param states hashes of the {@link AbstractStates} that it visited; empty unless they were asked for
 */
public record SimulationResult(
    Schedule schedule, List<Violation> violations, Recovery recovery,
    Map<ScheduledAction, Long> happened, int idle, long checked,
    long refused, Duration simulated, List<String> timeline, Set<Long> states) {

  public SimulationResult {
    violations = List.copyOf(violations);
    timeline = List.copyOf(timeline);
  }

  /** Returns the names of the checks that failed. */
  public Set<String> broken() {
    return violations.stream().map(Violation::promise).collect(Collectors.toCollection(TreeSet::new));
  }

  public boolean isFine() {
    return violations.isEmpty();
  }

  /**
   * How soon the survivors were a whole cluster again, see {@link ClusterHealth}.
   *
   * @param bound how long it may take by the settings of the members, with as many nodes dead as there were
   * @param took from the end of all faults until the cluster was whole for good; empty if it was not in the time watched
   * @param lacked what it lacked last, in a few words
   */
  public record Recovery(Duration bound, Optional<Duration> took, String lacked) {

    public boolean isWithin(Duration limit) {
      return took.filter(time -> time.compareTo(limit) <= 0).isPresent();
    }

    @Override
    public String toString() {
      return took.map(time -> "whole after " + VirtualTime.seconds(time) + " s").orElse("never whole")
          + ", the bound is " + VirtualTime.seconds(bound) + " s"
          + (lacked.isEmpty() ? "" : "; it lacked last: " + lacked);
    }
  }
}
