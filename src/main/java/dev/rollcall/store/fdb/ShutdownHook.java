package dev.rollcall.store.fdb;

import java.time.Duration;
import java.util.Collection;

/**
 * Stops a client that Rollcall has started when the process ends, as FoundationDB requires. All shutdown hooks run at
 * the same time, and others may still need the client, for example to leave a cluster. The client's own hook does not
 * wait for them.
 *
 * <p>So the client stops when the last store is closed, or soon if no store is used. This hook does not wait for a
 * store that is used: it may belong to a member that no code will close. Such a process ends with its client running.
 * FoundationDB does not say what happens then, but all work has ended, and no harm was seen.
 */
final class ShutdownHook implements Runnable {
  /** How long the stores must be unused. */
  private static final Duration QUIET = Duration.ofMillis(200);
  private static final Duration STEP = Duration.ofMillis(10);
  private static final Duration LONGEST_STOP = Duration.ofSeconds(1);

  private final Collection<Connection> connections;
  private final Runnable stop;
  private final Pause pause;
  private volatile boolean ending;

  /** Lets time pass. */
  @FunctionalInterface
  interface Pause {
    void of(Duration time) throws InterruptedException;
  }

  /**
   * @param connections those that are open, whenever this looks
   * @param stop stops the client, however often it is called
   */
  ShutdownHook(Collection<Connection> connections, Runnable stop, Pause pause) {
    this.connections = connections;
    this.stop = stop;
    this.pause = pause;
  }

  /** @throws IllegalStateException if the process is ending */
  static ShutdownHook register(Collection<Connection> connections, Runnable stop) {
    ShutdownHook hook = new ShutdownHook(connections, () -> runBriefly(stop), time -> Thread.sleep(time.toMillis()));
    Runtime.getRuntime().addShutdownHook(new Thread(hook, "rollcall-fdb-shutdown"));
    return hook;
  }

  /** The client stops when its callbacks have ended, and some may be the application's. */
  private static void runBriefly(Runnable stop) {
    Thread stopper = new Thread(stop, "rollcall-fdb-stop");
    stopper.setDaemon(true);
    stopper.start();
    try {
      stopper.join(LONGEST_STOP.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void run() {
    ending = true;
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

  /** Stops the client if the process is ending and the closed connection was the last. */
  void closed(Connection connection) {
    if (ending) {
      connection.stop();
      if (connections.isEmpty()) {
        stop.run();
      }
    }
  }
}
