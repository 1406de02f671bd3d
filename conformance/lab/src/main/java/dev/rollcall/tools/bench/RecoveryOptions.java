package dev.rollcall.tools.bench;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.tools.simulate.schedule.Schedule;
import dev.rollcall.tools.simulate.schedule.ScheduleGenerator;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The parameters of the recovery benchmark. A history is one simulated run with random faults. The runs are divided
 * evenly among all combinations of cluster size, probing (on or off) and vote threshold.
 *
 * @param votes the vote thresholds to test. A threshold is the number of votes that marks a node as failed. At least
 *     that many processes survive a run.
 * @param seed the seed of the first run, incremented for each further run
 */
public record RecoveryOptions(
    Duration lease, Duration failureTimeout, List<Integer> nodes, List<Boolean> probing, List<Integer> votes,
    int histories, long seed) {
  private static final Duration FAULT_PERIOD = Duration.ofMinutes(1);
  /**
   * The injection rate of each fault that slows recovery. Lost watch notifications and unequal lease durations are not
   * injected, because they would require a higher bound on the recovery time.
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

  /** Returns the cluster configuration. Throws {@link IllegalArgumentException} if the settings are inconsistent. */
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
    return new ScheduleGenerator(nodes.get(index % nodes.size()), FAULT_PERIOD, RATES).generate(seed + index)
        .with(config(votes.get(rest / probing.size() % votes.size())), probing.get(rest % probing.size()));
  }
}
