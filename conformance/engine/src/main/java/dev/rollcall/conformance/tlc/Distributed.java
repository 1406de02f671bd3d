package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * TLC's distributed mode: a server holds the queue of states, the fingerprints and the way back from each
 * state; workers in other processes expand states for it. For models that are beyond one machine. Stateless
 * and thread-safe.
 *
 * <p>It checks all that {@link Tlc#check} does but temporal properties, which it refuses. Distinct states,
 * transitions and coverage are exact. Depth is not, and a counterexample need not be a shortest one, as with
 * several workers in one process. There is no listener for transitions, and {@link ActionCount#newStates} is 0.
 */
public final class Distributed {
  private Distributed() {}

  /**
   * Serves a run to workers until it is decided. Processes that it started are gone when it returns.
   *
   * @throws ClusterException if it cannot listen, or for longer than the run's patience there was no worker
   */
  public static CheckResult check(DistributedRun run) {
    try (LocalWorkers local = new LocalWorkers(run)) {
      return Tlc.distributed((engine, scratch) -> engine.serve(run, scratch, local));
    }
  }

  /**
   * Works for a server until that ends the run.
   *
   * @return the number of states expanded
   * @throws ClusterException if the server cannot be reached, is lost, or gives this worker up
   */
  public static long work(WorkerRun run) {
    return Tlc.distributed((engine, scratch) -> engine.work(run, scratch));
  }

  /**
   * Server and workers did not come together, or not for long enough: nothing is known about the model. The
   * message says what happened, at which address, and what to do.
   */
  public static final class ClusterException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ClusterException(String message) {
      super(message);
    }
  }

  /** Gets the workers that join and leave a distributed run. Called from several threads, but for workers one at a time. */
  public interface ClusterListener {
    ClusterListener SILENT = new ClusterListener() {};

    /** The server listens, and workers may come. */
    default void opened(String host, int port) {}

    /**
     * A thread of a worker process has joined.
     *
     * @param worker its name: host, process and thread
     * @param workers how many there are now
     */
    default void joined(String worker, int workers) {}

    /**
     * A worker is gone. What it was busy with goes to others.
     *
     * @param workers how many are left
     */
    default void lost(String worker, String reason, int workers) {}
  }

  /**
   * A run whose states are expanded by workers in other processes, on this machine or on others. Immutable;
   * every {@code with…} method returns a changed copy.
   *
   * @param run what to check; its workers and its transition listener are ignored
   * @param host address of this machine on which to listen, and under which workers reach it
   * @param port on which to listen, 0 for any that is free
   * @param localWorkers processes to start on this machine, each with one thread
   * @param localHeap their heap, as Java's {@code -Xmx} takes it, such as {@code 1g}
   * @param patience how long to wait for a worker where there is none, and for a sign of life from one that is
   *     busy; a process that was started here is waited for until it has joined or ended
   */
  public record DistributedRun(
      TlcRun run, String host, int port, int localWorkers, String localHeap, Duration patience,
      ClusterListener listener) {
    /** The port of TLC's own server. */
    public static final int DEFAULT_PORT = 10997;

    /** Other machines cannot reach it. */
    public static final String LOOPBACK = "127.0.0.1";

    public DistributedRun {
      Objects.requireNonNull(run, "run");
      Objects.requireNonNull(host, "host");
      requirePort(port);
      if (localWorkers < 0) {
        throw new IllegalArgumentException("there cannot be " + localWorkers + " workers");
      }
      if (patience.isNegative() || patience.isZero()) {
        throw new IllegalArgumentException("patience must be positive, not " + patience);
      }
    }

    /** A run on loopback, on any free port, with two processes of a heap of 1 GiB and a minute's patience. */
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
   * A worker process that expands states for a server.
   *
   * @param serverHost where the server is
   * @param serverPort on which it listens
   * @param threads that expand states; each joins as a worker of its own
   * @param host address of this machine under which the server reaches it; empty for the one from which this
   *     machine reaches the server
   * @param port on which to listen for the server, 0 for any that is free
   * @param patience how long to wait for the server, before it is there and while it is silent
   * @param cancelled asked a few times a second; true ends the process's part in the run
   * @param listener gets this process's own threads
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
