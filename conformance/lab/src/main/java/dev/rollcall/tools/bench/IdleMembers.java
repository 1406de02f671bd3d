package dev.rollcall.tools.bench;

import dev.rollcall.ClusterMember;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Measures the CPU use of idle members in real time, including their calls to the embedded store. */
public final class IdleMembers {
  private static final String NODE_PREFIX = "idle-";
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /** The CPU use of one member's threads. A rate of 10,000 microseconds per second equals 1 % of a processor. */
  public record Result(double leaseSeconds, double heartbeatSeconds, double pollSeconds, double cpuMicrosPerSecond) {
    public double percentOfOneProcessor() {
      return cpuMicrosPerSecond / 1e4;
    }
  }

  private IdleMembers() {}

  /**
   * Warms a cluster up for {@code time}, then measures its CPU use for the same duration. The cluster's other settings
   * are derived from the lease duration.
   */
  public static Result measure(int members, Duration lease, Duration time) {
    MembershipConfig config = MembershipConfig.builder().leaseDuration(lease).build();
    MemberSettings settings = MemberSettings.of(config);
    List<ClusterMember> running = new ArrayList<>();
    try (Store store = new MemoryStore()) {
      try {
        List<CompletableFuture<?>> joined = new ArrayList<>();
        for (int i = 0; i < members; i++) {
          ClusterMember member = ClusterMember.builder("idle", NodeId.of(NODE_PREFIX + i), store).config(config)
              .leaveOnClose(Duration.ZERO).start();
          running.add(member);
          joined.add(member.join());
        }
        joined.forEach(CompletableFuture::join);
        sleep(time);
        long before = cpuNanos();
        long began = System.nanoTime();
        sleep(time);
        double micros = (cpuNanos() - before) / 1e3;
        double seconds = (System.nanoTime() - began) / 1e9;
        return new Result(lease.toNanos() / 1e9, settings.heartbeatInterval().toNanos() / 1e9,
            settings.pollInterval().toNanos() / 1e9, micros / seconds / members);
      } finally {
        running.forEach(ClusterMember::close);
      }
    }
  }

  private static long cpuNanos() {
    long sum = 0;
    for (ThreadInfo thread : THREADS.getThreadInfo(THREADS.getAllThreadIds())) {
      if (thread != null && thread.getThreadName().startsWith("rollcall-" + NODE_PREFIX)) {
        sum += Math.max(0, THREADS.getThreadCpuTime(thread.getThreadId()));
      }
    }
    return sum;
  }

  /** Sleeps with sub-millisecond precision where the platform allows it. */
  static void sleep(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }
}
