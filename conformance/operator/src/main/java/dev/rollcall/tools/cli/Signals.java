package dev.rollcall.tools.cli;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Handles the termination signals SIGTERM and SIGINT (Ctrl-C). */
@FunctionalInterface
public interface Signals {
  /** Installs real signal handlers. A shutdown hook would not see a second signal. */
  Signals REAL = handler -> {
    for (String name : List.of("TERM", "INT")) {
      if (org.jline.utils.Signals.register(name, handler) == null) {
        throw new BadInputException("SIG" + name + " cannot be handled; check that java does not run with -Xrs");
      }
    }
  };

  /** Runs the handler on another thread for each signal, instead of terminating the process. */
  void listen(Runnable handler);

  /**
   * Interrupts the calling thread on the first signal, so that a long-running command stops gracefully with its own
   * exit code. After 5 seconds, or on a second signal, the process halts with code 130.
   */
  default void interruptThisThread() {
    Thread command = Thread.currentThread();
    AtomicBoolean signalled = new AtomicBoolean();
    listen(() -> {
      if (!signalled.getAndSet(true)) {
        command.interrupt();
        CommandClock.REAL.pause(Duration.ofSeconds(5));
      }
      Runtime.getRuntime().halt(130);
    });
  }
}
