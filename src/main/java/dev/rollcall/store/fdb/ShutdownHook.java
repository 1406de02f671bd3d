package dev.rollcall.store.fdb;

import java.time.Duration;
import java.util.Collection;

/**
 * A JVM shutdown hook that stops the FoundationDB client if Rollcall started it. FoundationDB requires this step. The
 * client's own hook is replaced because it runs too early: other hooks may still need the client, for example to leave
 * a cluster.
 *
 * <p>The client stops when the last store is closed, or when all stores have been idle for a short time. The hook does
 * not wait for a busy store, because the application may never close its member. The process then exits while the
 * client is running. FoundationDB leaves that case unspecified, but all other hooks have finished by then and no harm
 * has been observed.
 */
final class ShutdownHook implements Runnable {
  /** How long all stores must be idle before the client is stopped. */
  private static final Duration QUIET = Duration.ofMillis(200);
  private static final Duration STEP = Duration.ofMillis(10);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

  private final Collection<Connection> connections;
  private final Runnable stop;
  private final Pause pause;
  private volatile boolean shuttingDown;

  /** Sleeps for a duration; tests substitute virtual time. */
  @FunctionalInterface
  interface Pause {
    void of(Duration time) throws InterruptedException;
  }

  /**
   * @param connections a live view of the open connections
   * @param stop stops the client; must be idempotent
   */
  ShutdownHook(Collection<Connection> connections, Runnable stop, Pause pause) {
    this.connections = connections;
    this.stop = stop;
    this.pause = pause;
  }

  /** @throws IllegalStateException if the JVM is already shutting down */
  static ShutdownHook register(Collection<Connection> connections, Runnable stop) {
    ShutdownHook hook =
        new ShutdownHook(connections, () -> runWithTimeout(stop), time -> Thread.sleep(time.toMillis()));
    Runtime.getRuntime().addShutdownHook(new Thread(hook, "rollcall-fdb-shutdown"));
    return hook;
  }

  /** Stops the client with a timeout, because the client first waits for all callbacks, including application code. */
  private static void runWithTimeout(Runnable stop) {
    Thread stopper = new Thread(stop, "rollcall-fdb-stop");
    stopper.setDaemon(true);
    stopper.start();
    try {
      stopper.join(STOP_TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void run() {
    shuttingDown = true;
    connections.forEach(Connection::takeUsed);
    try {
      for (Duration quiet = Duration.ZERO; !connections.isEmpty() && quiet.compareTo(QUIET) < 0; quiet =
          quiet.plus(STEP)) {
        pause.of(STEP);
        if (connections.stream().anyMatch(Connection::takeUsed)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    connections.forEach(Connection::stop);
    stop.run();
  }

  /** Stops the client when the last connection closes during JVM shutdown. */
  void closed(Connection connection) {
    if (shuttingDown) {
      connection.stop();
      if (connections.isEmpty()) {
        stop.run();
      }
    }
  }
}
