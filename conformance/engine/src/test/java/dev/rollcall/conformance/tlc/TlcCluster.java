package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.Distributed.ClusterListener;
import dev.rollcall.conformance.tlc.Distributed.DistributedRun;
import dev.rollcall.conformance.tlc.Distributed.WorkerRun;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs a distributed TLC server and its workers on loopback, and records which workers join or are lost. */
final class TlcCluster implements ClusterListener {
  final List<String> joined = new CopyOnWriteArrayList<>();
  final List<String> lost = new CopyOnWriteArrayList<>();
  final List<RuntimeException> failures = new CopyOnWriteArrayList<>();
  private final int threads;
  private final AtomicBoolean over = new AtomicBoolean();

  private TlcCluster(int threads) {
    this.threads = threads;
  }

  /** Checks a model with in-process workers, which start quickly. Each has its own copy of TLC. */
  static CheckResult check(TlcRun run) {
    TlcCluster cluster = new TlcCluster(2);
    CheckResult result = Distributed.check(cluster.of(run).withLocalWorkers(0, "1g"));
    // Stop late workers from reconnecting, because another test may reuse the port.
    cluster.over.set(true);
    // Ignore worker failures if the run was cancelled or timed out: it may have ended before any worker connected.
    boolean isStopped = result.outcome() instanceof Outcome.Cancelled || result.outcome() instanceof Outcome.TimedOut;
    if (!cluster.failures.isEmpty() && !isStopped) {
      throw cluster.failures.get(0);
    }
    return result;
  }

  /** Returns a cluster whose workers all run in separate processes. */
  static TlcCluster ofProcesses() {
    return new TlcCluster(0);
  }

  DistributedRun of(TlcRun run) {
    return DistributedRun.of(run).withPatience(Duration.ofSeconds(20)).withListener(this);
  }

  @Override
  public void opened(String host, int port) {
    for (int i = 0; i < threads; i++) {
      Thread thread = new Thread(() -> work(host, port), "test-worker");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private void work(String host, int port) {
    try {
      Distributed.work(new WorkerRun(host, port, 1, Optional.empty(), 0, Duration.ofSeconds(20), over::get,
          ClusterListener.SILENT));
    } catch (RuntimeException e) {
      // A worker that starts after the others have finished cannot connect, which is not a failure.
      if (joined.isEmpty()) {
        failures.add(e);
      }
    }
  }

  @Override
  public void joined(String worker, int workers) {
    joined.add(worker);
  }

  @Override
  public void lost(String worker, String reason, int workers) {
    lost.add(worker + " " + reason);
  }
}
