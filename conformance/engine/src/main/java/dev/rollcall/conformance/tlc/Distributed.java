package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Runs TLC in distributed mode, for models too large for one machine. A server holds the state queue, the fingerprints
 * and each state's predecessor; workers in other processes compute successors. Stateless and thread-safe.
 *
 * <p>The checks are those of {@link Tlc#check}, except that temporal properties are rejected. State counts, transition
 * counts and coverage are exact. As with several worker threads, the depth is approximate and a counterexample need not
 * be the shortest. Transition listeners are not supported, and {@link ActionCount#newStates} is 0.
 */
public final class Distributed {
  private Distributed() {}

  /**
   * Runs the server until the check ends. All local worker processes have exited when this method returns.
   *
   * @throws ClusterException if the server cannot listen, or has no worker for longer than the run's timeout
   */
  public static CheckResult check(DistributedRun run) {
    try (LocalWorkers local = new LocalWorkers(run)) {
      return Tlc.distributed((engine, scratch) -> engine.serve(run, scratch, local));
    }
  }

  /**
   * Runs a worker until the server ends the run.
   *
   * @return the number of states expanded
   * @throws ClusterException if the server is unreachable, disconnects, or drops this worker
   */
  public static long work(WorkerRun run) {
    return Tlc.distributed((engine, scratch) -> engine.work(run, scratch));
  }

  /**
   * Thrown if the server and its workers cannot connect or stay connected, so the run has no verdict. The message gives
   * the problem, the address and the remedy.
   */
  public static final class ClusterException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ClusterException(String message) {
      super(message);
    }
  }

  /** Notified when workers join or are lost. Those callbacks come from several threads, but never concurrently. */
  public interface ClusterListener {
    ClusterListener SILENT = new ClusterListener() {};

    /** Called once the server accepts connections from workers. */
    default void opened(String host, int port) {}

    /**
     * Called when a worker thread has joined.
     *
     * @param worker its name: host, process and thread
     * @param workers the new number of workers
     */
    default void joined(String worker, int workers) {}

    /**
     * Called when a worker is lost. Its unfinished states are reassigned.
     *
     * @param workers the number of remaining workers
     */
    default void lost(String worker, String reason, int workers) {}
  }

  /**
   * A run whose states are expanded by workers in other processes, local or remote. Immutable; every {@code with…}
   * method returns a changed copy.
   *
   * @param run the model to check; its worker count and transition listener are ignored
   * @param host the address on which the server listens for workers
   * @param port the port to listen on, or 0 for any free port
   * @param localWorkers the number of single-threaded worker processes to start on this machine
   * @param localHeap the {@code -Xmx} value of each local worker, such as {@code 1g}
   * @param patience how long the server waits when it has no workers, or when a busy worker does not answer a ping. The
   *     startup time of a local worker does not count
   */
  public record DistributedRun(
      TlcRun run, String host, int port, int localWorkers, String localHeap, Duration patience,
      ClusterListener listener) {
    /** The default port of TLC's own server. */
    public static final int DEFAULT_PORT = 10997;

    public static final String LOOPBACK = "127.0.0.1";

    public DistributedRun {
      Objects.requireNonNull(run, "run");
      Objects.requireNonNull(host, "host");
      requirePort(port);
      if (localWorkers < 0) {
        throw new IllegalArgumentException("there cannot be " + localWorkers + " workers");
      }
      if (patience.isNegative() || patience.isZero()) {
        throw new IllegalArgumentException("patience must be positive, not "
            + TimeUnit.MILLISECONDS.convert(patience) + " ms");
      }
    }

    /** Returns a run on a free loopback port, with two local workers of 1 GiB each and a one-minute timeout. */
    public static DistributedRun of(TlcRun run) {
      return new DistributedRun(run, LOOPBACK, 0, 2, "1g", Duration.ofMinutes(1), ClusterListener.SILENT);
    }

    public DistributedRun withAddress(String newHost, int newPort) {
      return new DistributedRun(run, newHost, newPort, localWorkers, localHeap, patience, listener);
    }

    public DistributedRun withLocalWorkers(int count, String heap) {
      return new DistributedRun(run, host, port, count, heap, patience, listener);
    }

    public DistributedRun withPatience(Duration duration) {
      return new DistributedRun(run, host, port, localWorkers, localHeap, duration, listener);
    }

    public DistributedRun withListener(ClusterListener newListener) {
      return new DistributedRun(run, host, port, localWorkers, localHeap, patience, newListener);
    }
  }

  /**
   * The settings of a worker process.
   *
   * @param serverHost the server's address
   * @param serverPort the server's port
   * @param threads the number of threads; each joins as a separate worker
   * @param host the address at which the server reaches this worker; empty for the local address of the connection
   * @param port the port on which to listen for the server, or 0 for any free port
   * @param patience the timeout for the server to start, and for it to answer a ping
   * @param cancelled polled a few times a second; the worker stops when it returns true
   * @param listener notified when this process's threads join
   */
  public record WorkerRun(
      String serverHost, int serverPort, int threads, Optional<String> host, int port, Duration patience,
      BooleanSupplier cancelled, ClusterListener listener) {

    public WorkerRun {
      Objects.requireNonNull(serverHost, "serverHost");
      requirePort(serverPort);
      requirePort(port);
      if (threads < 1) {
        throw new IllegalArgumentException("threads must be at least 1, not " + threads);
      }
    }
  }

  private static void requirePort(int port) {
    if (port < 0 || port > 65535) {
      throw new IllegalArgumentException("a port is 0 to 65535, not " + port);
    }
  }
}
