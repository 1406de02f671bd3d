package dev.rollcall.conformance.tlc.distributed;

import dev.rollcall.conformance.tlc.Distributed.DistributedRun;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.tlc.distributed.BlockWorker.Block;
import dev.rollcall.conformance.tlc.distributed.ServerApi.Job;
import dev.rollcall.conformance.tlc.engine.PropertyChecker.CheckFailure;
import dev.rollcall.conformance.tlc.engine.Recorder;
import dev.rollcall.conformance.tlc.engine.SpecErrors;
import dev.rollcall.conformance.tlc.engine.TlcHooks;
import dev.rollcall.conformance.tlc.engine.TlcVersion;
import java.io.IOException;
import java.net.URI;
import java.rmi.RemoteException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import tlc2.output.EC;
import tlc2.tool.TLCState;
import tlc2.tool.WorkerException;
import tlc2.tool.distributed.NextStateResult;
import tlc2.tool.distributed.TLCWorkerRMI;
import tlc2.util.BitVector;
import tlc2.util.LongVec;
import util.UniqueString;

/** Tracks the workers of a distributed run, and the first error that any of them finds. Thread-safe. */
final class WorkerRegistry implements ServerApi, AutoCloseable {
  private static final long EXIT_TIMEOUT_MILLIS = 2000;

  private final DistributedRun run;
  private final Job job;
  private final StateServer server;
  private final Recorder recorder;
  private final Set<RemoteWorker> workers = ConcurrentHashMap.newKeySet();
  private final AtomicReference<WorkerException> finding = new AtomicReference<>();
  private final ExecutorService calls = Executors.newCachedThreadPool(TlcHooks::largeStackThread);
  private volatile boolean over;

  WorkerRegistry(DistributedRun run, Job job, StateServer server, Recorder recorder) {
    this.run = run;
    this.job = job;
    this.server = server;
    this.recorder = recorder;
  }

  @Override
  public void report(TlcMessage message) {
    recorder.report(message);
  }

  @Override
  public Job job(String version) {
    if (!version.equals(TlcVersion.name())) {
      throw new IllegalArgumentException("the worker has TLC " + version + ", the server " + TlcVersion.name()
          + "; use the same build of rollcall, and the same --tlc if any, on both");
    }
    return job;
  }

  @Override
  public void join(TLCWorkerRMI worker, String name) throws IOException {
    if (over) {
      throw new IOException("the run is over");
    }
    RemoteWorker joined = new RemoteWorker(worker, name);
    // Add and notify atomically, so that concurrent joins report distinct worker counts.
    synchronized (workers) {
      workers.add(joined);
      run.listener().joined(name, workers.size());
    }
    server.registerWorker(joined);
  }

  @Override
  public BitVector unseen(LongVec fingerprints) throws IOException {
    return server.unseen(fingerprints);
  }

  @Override
  public UniqueString intern(String string) {
    return server.intern(string);
  }

  @Override
  public boolean isOver() {
    return over;
  }

  boolean hasWorkers() {
    return !workers.isEmpty();
  }

  /** Returns the first violation or error that a worker found. */
  Optional<WorkerException> finding() {
    return Optional.ofNullable(finding.get());
  }

  /** Asks all workers to exit, and waits briefly for their replies. */
  @Override
  public void close() {
    over = true;
    server.finish();
    List<Callable<Void>> exitCalls = workers.stream().map(worker -> (Callable<Void>) () -> {
      worker.exit();
      return null;
    }).toList();
    try {
      calls.invokeAll(exitCalls, EXIT_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    calls.shutdownNow();
  }

  /**
   * The server's proxy for a worker. After any failed call, the proxy drops the worker permanently, and TLC reassigns
   * the worker's states. If the worker were allowed to recover, TLC could lose states, or end the run while other
   * workers are still busy.
   */
  private final class RemoteWorker implements TLCWorkerRMI {
    private static final long POLL_MILLIS = 500;
    private static final int POLLS_PER_PING = 4;

    private final TLCWorkerRMI worker;
    private final String name;
    private volatile boolean isLost;

    RemoteWorker(TLCWorkerRMI worker, String name) {
      this.worker = worker;
      this.name = name;
    }

    @Override
    public NextStateResult getNextStates(TLCState[] states) throws RemoteException, WorkerException {
      if (isLost) {
        throw new RemoteException(name + " was dropped");
      }
      Future<NextStateResult> answer = calls.submit(() -> worker.getNextStates(states));
      server.addInFlight(states.length);
      try {
        Block block = (Block) await(answer);
        server.count(block);
        return block;
      } catch (ExecutionException e) {
        if (e.getCause() instanceof WorkerException found) {
          // Record the error first, so that it precedes TLC's messages about the exiting thread.
          if (finding.compareAndSet(null, found)) {
            recorder.recordError(found instanceof CheckFailure known ? known.code : EC.GENERAL, found.getMessage());
          }
          // A WorkerException that carries no TLC state makes TLC end the run without printing an error trace.
          throw new WorkerException("ended by " + name);
        }
        throw lost(SpecErrors.message(e.getCause()));
      } catch (InterruptedException e) {
        throw lost("interrupted");
      } finally {
        server.addInFlight(-states.length);
      }
    }

    /** Waits for a worker's result, as long as the worker answers pings and the run has not ended. */
    private NextStateResult await(Future<NextStateResult> answer)
        throws ExecutionException, InterruptedException, RemoteException {
      for (int polls = 1;; polls++) {
        try {
          return answer.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          if (over) {
            throw lost("the run has ended");
          }
          if (polls % POLLS_PER_PING == 0) {
            ping();
          }
        }
      }
    }

    private void ping() throws ExecutionException, InterruptedException, RemoteException {
      try {
        calls.submit(worker::isAlive).get(run.patience().toMillis(), TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        throw lost("silent for " + run.patience().toSeconds() + " s");
      }
    }

    private RemoteException lost(String reason) {
      isLost = true;
      synchronized (workers) {
        if (workers.remove(this) && !over) {
          run.listener().lost(name, reason, workers.size());
        }
      }
      // Do not attach the original exception as the cause, or TLC might retry the failed call.
      return new RemoteException(name + ": " + reason);
    }

    /**
     * Always returns true; a lost worker is detected by a failed remote call instead. If this returned false, TLC would
     * drop the worker but leave its server thread running.
     */
    @Override
    public boolean isAlive() {
      return true;
    }

    @Override
    public void exit() throws RemoteException {
      worker.exit();
    }

    @Override
    public URI getURI() {
      return URI.create("rmi://" + name);
    }

    @Override
    public double getCacheRateRatio() {
      return 0;
    }
  }
}
