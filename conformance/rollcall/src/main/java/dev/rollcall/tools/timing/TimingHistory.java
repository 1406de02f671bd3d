package dev.rollcall.tools.timing;

import static dev.rollcall.tools.timing.TimedCluster.with;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The environment and history variables of HeartbeatLease, which have no counterpart in the implementation. Components
 * have their TLA+ names, and lists are indexed by process. Immutable.
 *
 * @param lead for each pair of processes, how far the first one's clock is ahead
 * @param store the store's availability: up, down, or back after an outage
 * @param calm the time since the outage ended; 0 for processes that monitor nobody
 * @param leased whether a committed heartbeat gives the process a valid lease
 * @param silent the monitored nodes that the process considers timed out
 */
record TimingHistory(
    TimingConstants constants, List<List<Integer>> lead, String store, List<Integer> calm, List<Boolean> leased,
    List<Set<Integer>> silent) {

  static TimingHistory start(TimingConstants constants) {
    int processes = constants.processes().size();
    return new TimingHistory(constants, Collections.nCopies(processes, Collections.nCopies(processes, 0)), "up",
        Collections.nCopies(processes, 0), Collections.nCopies(processes, true),
        Collections.nCopies(processes, Set.of()));
  }

  boolean isDown() {
    return store.equals("down");
  }

  TimingHistory withStore(String state) {
    return new TimingHistory(constants, lead, state, calm, leased, silent);
  }

  /** Returns the history after a heartbeat of the process was committed. */
  TimingHistory renewed(int process) {
    List<Set<Integer>> left = new ArrayList<>();
    for (int i = 0; i < silent.size(); i++) {
      Set<Integer> kept = new TreeSet<>(i == process && !leased.get(process) ? Set.of() : silent.get(i));
      kept.remove(process);
      left.add(kept);
    }
    return new TimingHistory(constants, lead, store, calm, with(leased, process, true), left);
  }

  /**
   * Records that the process saw the target's heartbeat time out. Does nothing if the process has no lease, because it
   * must then restart its monitoring.
   */
  TimingHistory found(int process, int target) {
    if (!leased.get(process)) {
      return this;
    }
    Set<Integer> more = new TreeSet<>(silent.get(process));
    more.add(target);
    return new TimingHistory(constants, lead, store, calm, leased, with(silent, process, more));
  }

  /** Returns the history after a tick of the process's clock. */
  TimingHistory ticked(int process, boolean suspended, boolean isLeased, int longestTimeout) {
    boolean ends = leased.get(process) && !isLeased && !constants.pauses();
    boolean counts = store.equals("back") && constants.watchers().contains(process);
    int passed = counts && !suspended ? constants.granularity() : 0;
    return new TimingHistory(constants, ahead(process), store,
        with(calm, process, Math.min(calm.get(process) + passed, longestTimeout)),
        with(leased, process, isLeased), ends ? with(silent, process, Set.of()) : silent);
  }

  private List<List<Integer>> ahead(int process) {
    List<List<Integer>> ahead = lead;
    for (int other = 0; other < lead.size(); other++) {
      if (other != process) {
        int more = ahead.get(process).get(other) + constants.slow();
        int less = Math.max(0, ahead.get(other).get(process) - constants.fast());
        ahead = with(ahead, process, with(ahead.get(process), other, more));
        ahead = with(ahead, other, with(ahead.get(other), process, less));
      }
    }
    return ahead;
  }
}
