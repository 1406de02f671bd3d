package dev.rollcall.tools.timing;

import dev.rollcall.MembershipConfig;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadTraceConstantException;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.tools.harness.TraceConstants;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The CONSTANTS of HeartbeatLease, and the corresponding settings of the implementation. The model's time unit is
 * chosen so that its margin equals {@link MembershipConfig#MARGIN}. Immutable.
 *
 * @param processes the sorted process names; other classes identify a process by its index here
 * @param watchers the processes that monitor others
 * @param leases the lease duration of each process, in time units
 * @param slow the denominator of the maximum ratio between two clock rates
 * @param fast the numerator of that ratio
 * @param granularity the length of a clock tick, in time units
 * @param margin the safety margin, in time units
 * @param faults the kinds of fault that the model enables
 */
record TimingConstants(
    List<String> processes, List<Integer> watchers, List<Integer> leases, int slow, int fast,
    int granularity, int margin, List<String> faults) {

  /** Returns whether a process can pause between checking its lease and acting on it. */
  boolean pauses() {
    return faults.contains("pause");
  }

  static TimingConstants of(TraceHeader header) {
    TraceConstants constants = TraceConstants.of(header, Map.of());
    List<String> processes = constants.names("Processes");
    List<String> watchers = constants.names("Watchers");
    if (processes.size() != 2) {
      // Allow only one monitored node: the implementation polls all nodes at once, but the specification polls them one
      // at a time.
      throw new BadTraceConstantException(
          "Processes", "expected two, one of which watches the other, found " + processes);
    }
    List<Integer> leases = processes.stream()
        .map(process -> constants.positive(watchers.contains(process) ? "WatchersLease" : "OthersLease")).toList();
    return new TimingConstants(processes, watchers.stream().map(processes::indexOf).toList(), leases,
        constants.positive("Slow"), constants.positive("Fast"),
        constants.positive("Granularity"), constants.positive("Margin"), constants.names("Faults"));
  }

  /** Returns the configuration of a process. It makes the process monitor all other nodes. */
  MembershipConfig config(int process) {
    Duration lease = duration(leases.get(process));
    Duration timeout = lease.multipliedBy(3).plus(MembershipConfig.MARGIN);
    return new MembershipConfig(lease, timeout, (double) fast / slow - 1, timeout, 1, processes.size());
  }

  Duration duration(long units) {
    return MembershipConfig.MARGIN.multipliedBy(units).dividedBy(margin);
  }

  /** Converts nanoseconds to model time units, rounding up. */
  int units(long nanos) {
    long unit = duration(1).toNanos();
    return Math.toIntExact((nanos + unit - 1) / unit);
  }

  /** Returns the target's heartbeat timeout, in model time units. */
  int timeout(int target) {
    return units(config(target).silenceAfter(config(target).leaseDuration()).toNanos());
  }
}
