package dev.rollcall.tools.bench;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.tools.simulate.Schedule;
import dev.rollcall.tools.simulate.ScheduleGenerator;
import dev.rollcall.tools.simulate.ScheduledAction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which clusters live through random histories.
 *
 * @param lease lease of all members
 * @param failureTimeout of all members
 * @param nodes sizes of clusters
 * @param probing whether members probe each other; both, if both are given
 * @param votes suspicions wanted before a node is failed, and the least number of survivors
 * @param histories how many; each combination of the above gets its share
 * @param seed of the first history; each other one has the next
 */
public record RecoveryOptions(
    Duration lease, Duration failureTimeout, List<Integer> nodes, List<Boolean> probing, List<Integer> votes,
    int histories, long seed) {
  private static final Duration LASTS = Duration.ofMinutes(1);
  /**
   * Faults after which a cluster may take long. None of them adds to the bound, as lost watches and other leases would.
   */
  private static final Map<ScheduledAction, Double> RATES = Map.ofEntries(
      Map.entry(ScheduledAction.NODE_CRASH, 6.0), Map.entry(ScheduledAction.NODE_PAUSE, 1.0),
      Map.entry(ScheduledAction.NODE_SUSPEND, 1.0), Map.entry(ScheduledAction.CUT_STORE, 4.0),
      Map.entry(ScheduledAction.CONFLICT_COMMITS, 0.5), Map.entry(ScheduledAction.UNKNOWN_COMMITTED, 0.5),
      Map.entry(ScheduledAction.UNKNOWN_NOT_COMMITTED, 0.5), Map.entry(ScheduledAction.CREATE_PARTITION, 2.0),
      Map.entry(ScheduledAction.CREATE_ONE_WAY_PARTITION, 1.0), Map.entry(ScheduledAction.NODE_LEAVE, 3.0),
      Map.entry(ScheduledAction.ACTIVATE_ACTOR, 4.0));

  public RecoveryOptions {
    nodes = List.copyOf(nodes);
    probing = List.copyOf(probing);
    votes = List.copyOf(votes);
  }

  /**
   * Returns the settings of a cluster that wants so many votes.
   *
   * @throws IllegalArgumentException if they do not fit together, naming the setting
   */
  public MembershipConfig config(int votes) {
    return MembershipConfig.builder().leaseDuration(lease).failureTimeout(failureTimeout).votes(votes).build();
  }

  public MemberSettings settings() {
    return MemberSettings.of(config(1));
  }

  public Stream<Schedule> schedules() {
    return IntStream.range(0, histories).mapToObj(this::schedule).map(ScheduleGenerator::withLatency);
  }

  private Schedule schedule(int index) {
    int rest = index / nodes.size();
    return new ScheduleGenerator(nodes.get(index % nodes.size()), LASTS, RATES).generate(seed + index)
        .with(config(votes.get(rest / probing.size() % votes.size())), probing.get(rest % probing.size()));
  }
}
