package dev.rollcall.comparison.run;

import dev.rollcall.comparison.server.Server.Counters;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The store's request and commit rates, and the CPU usage, of one product during a measurement window. */
record Usage(double requestsPerSecond, double commitsPerSecond, double cpuPercent) {
  /** Measures the usage, blocking for the duration of the window. */
  static Usage measure(Team team, Duration window) throws IOException, InterruptedException {
    // FoundationDB updates its request counters only periodically, so the two readings must start exactly one
    // measurement window apart.
    long start = System.nanoTime();
    Duration cpuBefore = team.cpuTime();
    Counters before = team.server.counters();
    TimeUnit.NANOSECONDS.sleep(start + window.toNanos() - System.nanoTime());
    double nanos = (double) (System.nanoTime() - start);
    Duration cpu = team.cpuTime().minus(cpuBefore);
    Counters after = team.server.counters();
    return new Usage((after.requests() - before.requests()) * 1e9 / nanos,
        (after.commits() - before.commits()) * 1e9 / nanos, cpu.toNanos() * 100.0 / nanos);
  }
}
