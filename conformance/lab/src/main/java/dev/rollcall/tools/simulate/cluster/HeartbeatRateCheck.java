package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.store.Bytes;
import dev.rollcall.text.Durations;
import dev.rollcall.tools.history.Guarantee;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Checks that no member floods the store with retries. After a failed read, a member sends a heartbeat to find out
 * whether the store is available, so a task that retries without backoff shows in the rate of successful heartbeats.
 * Candidates and waiters that poll cause none. The check does not affect a run. Not thread-safe.
 */
public final class HeartbeatRateCheck {
  private static final int WINDOW_LEASES = 3;
  /** Leaves room for several tasks that back off at once, each to a mean of half a poll interval. */
  private static final int MAX_MULTIPLE = 20;

  private final Fleet fleet;
  /** The times of each machine's heartbeats within the window, oldest first. */
  private final Map<FleetMember, Queue<Duration>> heartbeats = new HashMap<>();

  private HeartbeatRateCheck(Fleet fleet) {
    this.fleet = fleet;
  }

  /** Starts checking the cluster's members, and reports violations to it. */
  public static void watch(Fleet fleet) {
    fleet.afterEachCommit(new HeartbeatRateCheck(fleet)::check);
  }

  private void check(FleetMember member, FaultyStore.Change change) {
    Bytes key = fleet.keys().heartbeat(member.node());
    if (Objects.equals(change.before().get(key), change.after().get(key)) || !member.isRunning()) {
      return;
    }
    Duration now = fleet.time().now();
    Duration window = member.config().leaseDuration().multipliedBy(WINDOW_LEASES);
    Queue<Duration> times = heartbeats.computeIfAbsent(member, any -> new ArrayDeque<>());
    times.add(now);
    while (now.minus(times.element()).compareTo(window) > 0) {
      times.remove();
    }
    long normal = TimeUnit.NANOSECONDS.convert(window) / member.settings().heartbeatInterval().toNanos();
    if (times.size() > MAX_MULTIPLE * normal) {
      fleet.violated(Guarantee.RETRIES_BACK_OFF, member.node() + " has committed " + times.size() + " heartbeats since "
          + VirtualTime.seconds(times.element()) + " s. That is over " + MAX_MULTIPLE + " times the " + normal
          + " that are normal in " + Durations.text(window) + ".\nA failed read causes a heartbeat, so look for a task "
          + "in dev.rollcall.runtime that retries without backoff; see ReadFailures.java.");
    }
  }
}
